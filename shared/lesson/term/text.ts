import type { Translation } from '../../i18n/catalogue.ts'

/** The English labels of the term table, on the page and in exports. */
export const termText = {
  student: 'Student',
  round: (round: number): string => `Round ${round}`,
  homework: (number: number): string => `Homework ${number}`,
  /** For an exercise that is no longer assigned. */
  someHomework: 'Homework',
  after: (round: number): string => (round === 0 ? 'Before round 1' : `After round ${round}`),
  summary: {
    rounds: 'Rounds taken part in',
    quality: 'Decision quality',
    handedIn: 'Handed in',
    marked: 'Marked',
    pointsSum: 'Sum of points',
    pointsMean: 'Mean of points',
  },
  parts: { played: 'took part', absent: 'absent', pending: 'not worked out yet', unknown: 'not known' },
  levels: { 'not-yet': 'Not yet', minimum: 'Minimum', target: 'Target', excellent: 'Excellent' },
  statuses: {
    none: 'not handed in',
    unmarked: 'handed in',
    marked: 'marked',
    changed: 'changed since the mark',
  },
  lateness: { 'in-time': 'in time', 'said-in-time': 'in time, by its own clock', late: 'late' },
  head: {
    round: 'Round',
    mission: 'Mission',
    part: 'Part',
    cluster: 'Cluster',
    node: 'Node',
    level: 'Help level',
    played: 'Time played',
    offered: 'Decisions',
    agreed: 'Good decisions',
    clusterEarned: 'Earned by the cluster',
    earned: 'Earned',
    par: 'Par',
    low: 'Par by luck, from',
    high: 'Par by luck, to',
    occasion: 'Set',
    item: 'Work',
    status: 'State',
    lateness: 'Last day',
    grade: 'Mark',
    points: 'Points',
    feedback: 'Line back',
  },
}
export type TermText = Translation<typeof termText>
