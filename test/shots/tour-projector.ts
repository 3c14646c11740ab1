// Tours the projector view during and after a round.

import { STORY_FRAME_MAX } from '#shared/classroom/lesson/slides.ts'
import { missions } from '#shared/missions/index.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { walkHall } from '../e2e/instructor/scripted-hall.ts'
import { debriefView, openProjector, playRound, showing } from '../e2e/instructor/scripted-projector.ts'
import { unscrolled } from './layout-problems.ts'
import type { TourContext } from './tour-context.ts'
import { taskOf } from '../shared/lesson/homework/solved.ts'

const SIZES = [
  { width: 1920, height: 1080 },
  { width: 1024, height: 600 },
].map(unscrolled)

type Projector = Awaited<ReturnType<typeof openProjector>>

/** Shows the question about a violation, its answer, and the middle and the end of its story. */
async function tourCause({ show }: Projector, capture: (name: string) => Promise<void>): Promise<void> {
  await show(showing({ kind: 'result', part: 'cause' }), '.is-question, .projector-no-vote')
  await capture('question')
  await show(showing({ kind: 'result', part: 'answer' }), '.is-answer, .projector-no-vote')
  await capture('answer')
  await show(showing({ kind: 'result', part: 'story', frame: 2 }), '.projector-story')
  await capture('story')
  await show(
    showing({ kind: 'result', part: 'story', frame: STORY_FRAME_MAX }),
    '.story-step-progress .is-reached:last-child',
  )
  await capture('story-end')
}

const votes = (...counts: number[]) => counts.map(count => ({ count, confidence: null }))

/** Tours two rounds of three clusters: the streak, the chart and its arrows, the cause, the vote and other slides. */
export async function tourProjector(tour: TourContext): Promise<void> {
  const mission = missions['quorum-store']!
  // Students with the strategy `agreeing` never wait for a quorum.
  const first = playRound(mission, ['good', 'agreeing', 'no-overlap'])
  const second = playRound(mission, ['good', 'good', 'slipping'], 9)
  const page = await tour.visit('/healthz')
  const projector = await openProjector(page, tour.url, mission, first)
  const { show } = projector
  const capture = (name: string) => tour.capture(`projector-${name}`, page, true, SIZES)
  const streak = { length: 72, record: 93, harmCount: 4, lastViolated: 'linearizable' }
  await show({ phase: 'round', paused: true, service: { served: 214, unserved: 69, streak } }, '.projector-service')
  await capture('streak')
  await show({}, '.result-mark')
  await capture('chart')
  await tourCause(projector, capture)
  await show(showing({ kind: 'result', part: 'cause' }), '.is-question')
  const question: QuestionView = {
    n: 2,
    text: await page.locator('footer > h2').innerText(),
    options: await page.locator('.ballot span').allInnerTexts(),
    open: true,
    disclosure: 'nothing',
    tally: null,
    participantCount: 40,
    answerCount: 38,
    ownAnswer: null,
    firstVote: { tally: null, ownAnswer: null },
    correctAnswer: null,
  }
  await show({ question: { ...question, story: 0 } }, '.ballot-legend [role=status]')
  await capture('vote')
  const firstVote = { tally: votes(17, 14, 8), ownAnswer: null }
  const closed = { ...question, open: false, disclosure: 'votes' as const, tally: votes(29, 6, 3), firstVote }
  await show({ question: { ...closed, story: 0 } }, '.ballot small')
  await capture('votes')
  await show(
    { question: { ...question, text: 'Could anybody have known?', options: ['Yes', 'No'] } },
    '.projector-options',
  )
  await capture('other-question')
  const previous = { round: 1, clusters: first.map(({ result }) => result) }
  await show({ ...debriefView(mission, second), round: 2, previous }, '.result-previous')
  await capture('chart-arrows')
  const rounds = [140, 30, 0].map(
    (made, index) => ({ round: 10 + index, met: 140, made, stage: 'unguided', isPerDecision: true }) as const,
  )
  const trends = [
    { code: 'tooFewPromises', missionId: 'paxos', rounds },
    { code: 'unrequestedValue', missionId: 'paxos', rounds },
    { code: 'replyBeforeChosen', missionId: 'paxos', rounds: [...rounds.slice(0, 1), { round: 11, met: 0, made: 0 }] },
  ]
  await show(showing({ kind: 'mistakes', trends }), '.slide-mistakes')
  await capture('mistakes')
  await show({ ...showing({ kind: 'home' }), homework: [taskOf('heartbeat').exercise] }, '.address-notice')
  await capture('home')
}

/** Tours the screens of 60 clusters, and a violation in every mission. Only `npm run shots -- pages` runs this part. */
export async function tourCauses({ url, visit, wants, captureLayout }: TourContext): Promise<void> {
  const page = await visit('/healthz')
  if (wants('hall-')) for await (const name of walkHall(page, url, 60, 5)) await captureLayout(`hall-${name}`, page, [])
  for (const mission of Object.values(missions)) {
    if (!wants(`cause-${mission.id}-`)) continue
    const clusters = playRound(mission, ['agreeing', ...Object.keys(mission.protocol.misconceptions).slice(0, 2)])
    await page.goto(`${url}/healthz`)
    const projector = await openProjector(page, url, mission, clusters)
    await tourCause(projector, name => captureLayout(`cause-${mission.id}-${name}`, page, []))
  }
}
