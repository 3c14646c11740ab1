// Chooses the stories that a projector may show after a round. The choice depends only on the recordings.

import { isCentral, rankByCriteria, rankIncidents } from '../../analysis/incidents/ranking.ts'
import { computeResultInSteps } from '../../analysis/stars.ts'
import type { ResultWatcher } from '../../analysis/stars.ts'
import { exampleOf } from '../../missions/examples.ts'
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

/**
 * Returns the stories that the instructor may project. The first is the default: the class's best projectable story, or
 * else the mission's example. The example follows a default that is not central. Then come more of the class's stories
 * or, if it has none to project, a cluster's broken assumption or correct decision, which has no vote.
 */
export function* classStoriesInSteps(mission: Mission, recordings: readonly Recording[]): Steps<ClassStory[]> {
  const rounds: AnalysedRound[] = []
  for (const [cluster, recording] of recordings.entries())
    rounds.push({ cluster, recording, results: yield* computeResultInSteps(recording, mission) })
  const stories = yield* projectableStoriesInSteps(mission, rounds, 4)
  const [best] = stories
  const example = best?.incident && isCentral(mission, best.incident) ? null : exampleOf(mission)
  const ofExample = example && (yield* buildStoryInSteps(mission, example))
  if (ofExample) stories.splice(1, 0, { ...ofExample, cluster: null })
  const [round] = rounds.toSorted((a, b) => storyRankOf(b.results.result()) - storyRankOf(a.results.result()))
  if (best !== undefined || round === undefined) return stories
  const { cluster, recording, results } = round
  const incident = results.result().safety.causes === 0 ? results.incidents.best(({ node }) => node === null) : null
  const story = yield* buildStoryInSteps(mission, recording, { results, incident })
  return story === null ? stories : [...stories, { ...story, cluster }]
}
