// Chooses the stories that an instructor may project after a round. Examining an incident searches its round, and
// building a story replays it several times, so both happen lazily, in the order of `rankIncidents`.

import { EXAMINED_MAX } from '../../analysis/incidents/builder.ts'
import { isCentral, isNotable, rankByCriteria, rankIncidents } from '../../analysis/incidents/ranking.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import type { IncidentId, IncidentOutline } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { RoundResult } from '../../sim/model/results.ts'
import { rankChosenFaults } from './safeguard.ts'
import type { StoredStory, StoryBatch } from './stored-story.ts'

/** How many stories are built in search of the default, and then of the alternatives. */
const ATTEMPTS_MAX = { first: 12, further: 6 }
const ALTERNATIVES_MAX = 3

/** What the choice needs to know about a cluster's round. */
export interface ClusterSurvey {
  cluster: number
  result: RoundResult
  /** The best notable incidents. */
  outlines: readonly IncidentOutline[]
  /** The best violation that came of a broken assumption or of the round's settings, and of nobody's mistake. */
  blameless: IncidentId | null
  /** Whether a fault that the instructor chose hit a node or a message. */
  isDirected: boolean
}

/** Names a story of a cluster: that of an incident or, with null, of a correct decision. */
export interface StoryRequest {
  cluster: number
  incident: IncidentId | null
  mustBeProjectable: boolean
}

/** A class's round. The caller decides where and when the costly work runs. */
export interface StorySource {
  mission: Mission
  surveys: readonly ClusterSurvey[]
  isClean(cluster: number, outline: IncidentOutline): Promise<boolean>
  /** Resolves to null if there is no such story. */
  build(request: StoryRequest | 'example'): Promise<StoredStory | null>
}

type Candidate = IncidentOutline & { cluster: number; outline: IncidentOutline }

/** Returns the survey of a finished round. It examines no incident. */
export function surveyOf(mission: Mission, cluster: number, results: ResultWatcher): ClusterSurvey {
  const { incidents, trace } = results
  const isNotableHere = (outline: IncidentOutline): boolean => isNotable(mission, outline)
  const isFaultless = incidents.wrongPresses().every(({ mistake }) => mistake?.severity !== 'unsafe')
  const isBlameless = ({ node, violation }: IncidentOutline): boolean =>
    node === null && violation !== null && (isFaultless || brokenAssumptionOf(violation) !== undefined)
  return {
    cluster,
    result: results.result(),
    outlines: incidents.outlines().slice(0, EXAMINED_MAX).filter(isNotableHere),
    blameless: incidents.outlines().filter(isNotableHere).find(isBlameless)?.id ?? null,
    isDirected: rankChosenFaults(trace).length > 0,
  }
}

const candidatesOf = ({ mission, surveys }: StorySource): Candidate[] =>
  rankIncidents(
    mission,
    surveys.flatMap(({ cluster, outlines }) => outlines.map(outline => ({ ...outline, cluster, outline }))),
  )

/** Removes candidates from the front of `queue` up to the first clean one, and returns that. */
async function takeClean(source: StorySource, queue: Candidate[]): Promise<Candidate | undefined> {
  for (let next = queue.shift(); next !== undefined; next = queue.shift())
    if (await source.isClean(next.cluster, next.outline)) return next
  return undefined
}

const requestOf = ({ cluster, id }: Candidate): StoryRequest => ({ cluster, incident: id, mustBeProjectable: true })

/** Returns the story of the best of some incidents, projectable or not. A clean one is preferred. */
async function buildBest(source: StorySource, ranked: readonly Candidate[]): Promise<StoredStory | null> {
  const top = (await takeClean(source, [...ranked])) ?? ranked[0]
  return top === undefined ? null : source.build({ ...requestOf(top), mustBeProjectable: false })
}

/** Returns the story of the best mistake that did harm, projectable or not. */
async function chooseMistake(source: StorySource): Promise<StoredStory | null> {
  const mistakes = candidatesOf(source).filter(({ mistake }) => mistake !== null)
  const story = await buildBest(source, mistakes)
  // A fork may have cleared the suspect.
  return story?.incident?.mistake ? story : null
}

/**
 * Returns the class's best projectable story, and then what the instructor's faults or settings did. That never goes
 * before a mistake that did harm, even one without a vote. The mission's example fills in where there is neither, or
 * only a side issue. It is also on offer after a fault's story, which has no vote, but not after a violation for which
 * nobody is to blame, which it would not explain.
 */
export async function chooseFirstStories(source: StorySource): Promise<StoryBatch> {
  const queue = candidatesOf(source)
  let best: StoredStory | null = null
  for (let attempt = 0; attempt < ATTEMPTS_MAX.first && best === null; attempt++) {
    const candidate = await takeClean(source, queue)
    if (candidate === undefined) break
    best = await source.build(requestOf(candidate))
  }
  const directed = await chooseDirected(source)
  const needsExample = best?.incident
    ? directed === null && !isCentral(source.mission, best.incident)
    : !directed?.incident
  const example = needsExample ? await source.build('example') : null
  const correct = (best ?? directed) === null ? await chooseCorrect(source, source.surveys) : null
  const mistake = best ?? (directed && (await chooseMistake(source)))
  return { stories: [mistake, directed, example, correct].filter(story => story !== null) }
}

/** Returns a few more projectable stories. Another mistake is preferred, and then another cluster. */
async function chooseAlternatives(source: StorySource, best: StoredStory): Promise<StoryBatch> {
  const ranked = candidatesOf(source)
  // Those before the best have been tried.
  let queue = ranked.slice(
    ranked.findIndex(({ cluster, id }) => cluster === best.cluster && id === best.incident?.id) + 1,
  )
  const chosen = [best]
  const noveltyOf = ({ mistake, cluster }: Candidate): number =>
    rankByCriteria([
      chosen.every(({ incident }) => incident?.mistake?.code !== mistake?.code),
      chosen.every(story => story.cluster !== cluster),
    ])
  for (let attempt = 0; attempt < ATTEMPTS_MAX.further && chosen.length <= ALTERNATIVES_MAX; attempt++) {
    queue = rankIncidents(source.mission, queue).toSorted((a, b) => noveltyOf(b) - noveltyOf(a))
    const candidate = await takeClean(source, queue)
    const story = candidate && (await source.build(requestOf(candidate)))
    if (story) chosen.push(story)
  }
  return { stories: chosen.slice(1) }
}

/** Ranks rounds for the story of a correct decision: the best earned their safety without luck, and under test. */
const storyRankOf = ({ safety, moves }: RoundResult): number =>
  rankByCriteria([safety.causes === 0, moves.right > 0, safety.isLucky !== true, safety.isExercised])

/** Returns the story without an incident of the best of some clusters. */
async function chooseCorrect(source: StorySource, surveys: readonly ClusterSurvey[]): Promise<StoredStory | null> {
  const [survey] = surveys.toSorted((a, b) => storyRankOf(b.result) - storyRankOf(a.result))
  return survey === undefined
    ? null
    : source.build({ cluster: survey.cluster, incident: null, mustBeProjectable: false })
}

/** Returns the story of a violation for which nobody is to blame, or else of a fault that the instructor chose. */
function chooseDirected(source: StorySource): Promise<StoredStory | null> {
  const harmed = source.surveys.find(({ blameless }) => blameless !== null)
  if (harmed !== undefined)
    return source.build({ cluster: harmed.cluster, incident: harmed.blameless, mustBeProjectable: false })
  const directed = source.surveys.filter(({ isDirected }) => isDirected)
  return chooseCorrect(source, directed)
}

/** Returns alternatives to the default or, if the class has no incident to project, the story of its best one. */
export async function chooseFurtherStories(source: StorySource, first: StoryBatch): Promise<StoryBatch> {
  const best = first.stories.find(({ cluster, incident }) => cluster !== null && incident?.isClean)
  if (best !== undefined) return chooseAlternatives(source, best)
  const unprojectable = await buildBest(source, candidatesOf(source))
  return { stories: [], ...(unprojectable && { unprojectable }) }
}

/**
 * Returns the story by which a class remembers a round: the last of its own that was projected, or else that of its
 * best incident. `projected` has the indices of the projected stories, the latest last.
 */
export function featuredStoryOf(batches: readonly StoryBatch[], projected: readonly number[] = []): StoredStory | null {
  const stories = batches.flatMap(batch => batch.stories)
  const indices = stories[0]?.incident ? [0, ...projected] : projected
  const own = indices.map(index => stories[index]).findLast(story => story && story.cluster !== null)
  return own ?? batches.at(-1)?.unprojectable ?? null
}
