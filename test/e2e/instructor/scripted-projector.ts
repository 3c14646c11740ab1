// Shows the projector view of a scripted class. The class plays without a server, and the page's requests are answered
// with its recordings and stories, so that every mission has a real violation within seconds.

import type { Page } from 'playwright-core'
import type { ClusterResult } from '#shared/classroom/stored-results.ts'
import { CLUSTER_NAMES } from '#shared/classroom/form-clusters.ts'
import type { Slide } from '#shared/classroom/lesson/slides.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { chooseFirstStories, chooseFurtherStories } from '#shared/review/story/choose.ts'
import type { StorySource } from '#shared/review/story/choose.ts'
import type { AnalysedRound } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { playPacedClass } from '../../shared/analysis/paced-class.ts'
import { buildStoredStory, storySourceOf } from '../../shared/review/story/story-source.ts'

const CODE = 'K7M4QX'

interface PlayedCluster {
  recording: string
  round: AnalysedRound
  result: ClusterResult
}

/** Plays one cluster for each strategy, which all its students follow. */
export function playRound(mission: Mission, strategies: readonly string[], firstSeed = 1): PlayedCluster[] {
  return strategies.map((strategy, index) => {
    const { watcher, recording } = playPacedClass(mission, {
      seed: firstSeed + index,
      nodes: mission.setup.nodes.defaultCount,
      paceMs: 3_000 + 700 * (index % 5),
      strategyOf: () => strategy,
    })
    const result = { ...watcher.result(), name: CLUSTER_NAMES[index] ?? '', addedFaultCount: 0 }
    return { recording: encodeRecording(recording), round: { cluster: index, recording, results: watcher }, result }
  })
}

/** Returns an id of the usual length, which is also the cluster's index as a number. */
export const recordingIdOf = (cluster: number): string => String(cluster).padStart(22, '0')

/** Returns what the server would send after round 1. */
export function debriefView(mission: Mission, clusters: readonly PlayedCluster[]): ProjectorView {
  return {
    code: CODE,
    title: 'Distributed systems',
    phase: 'debrief',
    joinsWith: 'nickname',
    round: 1,
    mission: mission.id,
    level: 'L2',
    paused: false,
    loadState: '',
    speed: 1,
    elapsedMs: 151_000,
    durationMs: 540_000,
    connectedCount: 5 * clusters.length,
    clusters: clusters.map(({ result }, index) => ({
      name: result.name,
      seats: [],
      availability: result.availability,
      recording: recordingIdOf(index),
      result,
    })),
    previous: null,
    question: null,
    activeSlide: null,
  }
}

export const showing = (slide: Slide): Pick<ProjectorView, 'activeSlide'> => ({
  activeSlide: { slide, sinceMs: 0, elapsedMs: 0, submissionCount: null },
})

/** Answers the requests for the stories of a class as the server would. */
async function routeStories(page: Page, mission: Mission, rounds: readonly AnalysedRound[]): Promise<void> {
  const source: StorySource = {
    ...storySourceOf(mission, rounds),
    build: request => buildStoredStory(rounds[request === 'example' ? 0 : request.cluster]!.recording, request),
  }
  const first = await chooseFirstStories(source)
  for (const [name, json] of Object.entries({ first, further: await chooseFurtherStories(source, first) }))
    await page.route(`**/stories/*/${name}`, route => route.fulfill({ json }))
}

/** Opens the projector view on a finished round. `show` changes its state and waits for a selector. */
export async function openProjector(
  page: Page,
  url: string,
  mission: Mission,
  clusters: PlayedCluster[],
  lang = 'en',
  overrides: Partial<ProjectorView> = {},
) {
  const initial = { ...debriefView(mission, clusters), ...overrides }
  let view = initial
  await page.route('**/api/projector/*', route => route.fulfill({ json: view }))
  await page.route('**/api/recordings/*', route =>
    route.fulfill({ body: clusters[Number(route.request().url().split('/').at(-1))]?.recording ?? '' }),
  )
  if (clusters.length > 0)
    await routeStories(
      page,
      mission,
      clusters.map(({ round }) => round),
    )
  await page.goto(`${url}/projector?lang=${lang}#${CODE}.key`)
  async function show(changes: Partial<ProjectorView>, selector: string): Promise<void> {
    view = { ...initial, ...changes }
    await page.locator(selector).first().waitFor({ timeout: 60_000 })
  }
  return { show, initial }
}
