// Chooses the stories that a projector may show after a round. The choice depends only on the recordings.

import { rankByCriteria, rankIncidents } from '../../analysis/incidents/ranking.ts'
import type { ResultWatcher } from '../../analysis/stars.ts'
import type { Recording } from '../../recording/format.ts'
import type { Incident } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RoundResult } from '../../sim/model/results.ts'
import type { SequenceDiagram } from '../../sim/model/view/sequence.ts'
import type { Steps } from './diagram.ts'
import { buildStoryInSteps } from './story.ts'
import type { Story } from './story.ts'

/** Each attempt costs several replays. */
const ATTEMPTS_MAX = 12
/** With more labels of states, messages and requests than this, the back row cannot read them. */
const LABELS_MAX = 40

/** A story that the instructor can project. */
export interface ClassStory extends Story {
  /** The index of its cluster. Null for the mission's example. */
  cluster: number | null
}

/** A cluster's recording, with the results of its replay. */
export interface AnalysedRound {
  cluster: number | null
  recording: Recording
  results: ResultWatcher
}

const countLabels = ({ lanes, messages, requests }: SequenceDiagram): number =>
  lanes.flatMap(({ states }) => states).length + messages.length + requests.length

/** Returns whether a story has a vote, a what-if in which the harm is gone, and diagrams that the back row can read. */
export const isProjectable = ({ vote, steps }: Story): boolean =>
  vote !== null && steps.at(-1)?.kind === 'what-if' && steps.every(({ diagram }) => countLabels(diagram) <= LABELS_MAX)

/** Returns the best few clean incidents of a cluster. */
export function cleanIncidentsOf({ incidents }: ResultWatcher, countMax = 3): Incident[] {
  const clean: Incident[] = []
  for (const incident of incidents.ranked()) if (!incident.isClean || clean.push(incident) === countMax) break
  return clean
}

/** Returns up to `countMax` projectable stories of a class, the best first. Only the winners are forked. */
export function* projectableStoriesInSteps(
  mission: Mission,
  rounds: readonly AnalysedRound[],
  countMax: number,
): Steps<ClassStory[]> {
  const candidates = rounds.flatMap(round => cleanIncidentsOf(round.results).map(incident => ({ ...incident, round })))
  const stories: ClassStory[] = []
  for (const { round, ...incident } of rankIncidents(mission, candidates).slice(0, ATTEMPTS_MAX)) {
    const story = yield* buildStoryInSteps(mission, round.recording, { results: round.results, incident })
    if (story !== null && isProjectable(story)) stories.push({ ...story, cluster: round.cluster })
    if (stories.length === countMax) break
  }
  return stories
}

/** Ranks rounds without a clean incident: a broken assumption first, then safety earned without luck and under test. */
export function storyRankOf({ safety, moves }: RoundResult): number {
  return rankByCriteria([
    safety.causes === 0,
    safety.brokenAssumption !== undefined,
    moves.right > 0,
    safety.isLucky !== true,
    safety.isExercised,
  ])
}
