import type { Translation } from '../../i18n/catalogue.ts'

/** The English labels of the term table, on the page and in exports. */
export const termText = {
  student: 'Student',
  identity: { heading: 'Identity', key: 'Key', verified: 'verified', unverified: 'unverified' },
  round: (round: number): string => `Round ${round}`,
  homework: (number: number): string => `Homework ${number}`,
  /** For an exercise that is no longer assigned. */
  someHomework: 'Homework',
  after: (round: number): string => (round === 0 ? 'Before round 1' : `After round ${round}`),
  summary: {
    rounds: 'Rounds played',
    quality: 'Decision quality',
    handedIn: 'Handed in',
    marked: 'Graded',
    pointsSum: 'Total points',
    pointsMean: 'Mean points',
  },
  parts: { played: 'took part', absent: 'absent', pending: 'not computed yet', unknown: 'unknown' },
  levels: { 'not-yet': 'Not yet', minimum: 'Minimum', target: 'Target', excellent: 'Excellent' },
  statuses: {
    none: 'not handed in',
    unmarked: 'handed in',
    marked: 'graded',
    changed: 'changed since grading',
  },
  lateness: {
    'in-time': 'on time',
    'said-in-time': 'on time, by the device’s clock',
    late: 'late',
    'changed-late': 'on time, changed late',
  },
  head: {
    round: 'Round',
    mission: 'Mission',
    part: 'Participation',
    cluster: 'Cluster',
    node: 'Node',
    level: 'Help level',
    played: 'Time played',
    moves: { right: 'Right moves', wrong: 'Wrong moves', late: 'Late decisions', missed: 'Never answered' },
    stars: 'Stars',
    shortfall: 'Reason for the stars',
    served: 'Requests served',
    ended: 'Requests ended',
    causes: 'Causes of safety violations',
    violations: 'Safety violations',
    occasion: 'Assigned',
    item: 'Work',
    status: 'Status',
    lateness: 'Deadline',
    grade: 'Grade',
    points: 'Points',
    feedback: 'Feedback',
  },
}
export type TermText = Translation<typeof termText>
