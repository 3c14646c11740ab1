// Tours the projector view during and after a round.

import { STORY_FRAME_MAX } from '#shared/classroom/session/slides.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { walkHall } from '../e2e/instructor/scripted-hall.ts'
import { debriefView, openProjector, playRound, showing } from '../e2e/instructor/scripted-projector.ts'
import type { TourContext } from './tour-context.ts'

const SIZES = [
  { width: 1920, height: 1080 },
  { width: 1366, height: 768 },
  { width: 1024, height: 600 },
]

async function tourCause(walk: TourContext, name: string, mission: Mission, strategies: string[], lang = 'en') {
  if (!['question', 'answer', 'story', 'story-end'].some(part => walk.wants(`${name}-${part}`))) return
  const page = await walk.visit('/privacy')
  const { show } = await openProjector(page, walk.url, mission, playRound(mission, strategies), lang)
  await show(showing({ kind: 'result', part: 'cause' }), '.is-question, .projector-no-cause')
  await walk.capture(`${name}-question`, page, true, SIZES.slice(0, 1))
  await show(showing({ kind: 'result', part: 'answer' }), '.is-answer, .projector-no-cause')
  await walk.capture(`${name}-answer`, page, true, SIZES.slice(1, 2))
  await show(showing({ kind: 'result', part: 'story', frame: 2 }), '.projector-story')
  await walk.capture(`${name}-story`, page, true, SIZES.slice(1, 2))
  await show(
    showing({ kind: 'result', part: 'story', frame: STORY_FRAME_MAX }),
    '.story-step-progress .is-reached:last-child',
  )
  await walk.capture(`${name}-story-end`, page, true, SIZES.slice(1))
  await page.close()
}

const votes = (...counts: number[]) => counts.map(count => ({ count, confidence: null }))

/** Tours two rounds of eight clusters: in play, the vote, and the chart without and with arrows. */
async function tourClass(walk: TourContext, mission: Mission): Promise<void> {
  // Students with the strategy `agreeing` never wait for a quorum.
  const firstStrategies = [
    'good',
    'agreeing',
    'no-overlap',
    'agreeing',
    'slipping',
    'agreeing',
    'write-one',
    'agreeing',
  ]
  const first = playRound(mission, firstStrategies)
  const second = playRound(
    mission,
    ['good', 'good', 'good', 'agreeing', 'good', 'slipping', 'good', 'no-write-back'],
    9,
  )
  const page = await walk.visit('/privacy')
  const { show, initial } = await openProjector(page, walk.url, mission, first)
  const capture = (name: string) => walk.capture(`projector-class-${name}`, page, true, SIZES)
  await show({}, '.result-mark')
  await capture('chart')
  await show(showing({ kind: 'result', part: 'cause' }), '.is-question')
  const question: QuestionView = {
    n: 2,
    text: await page.locator('footer > h2').innerText(),
    options: await page.locator('.cause-ballot span').allInnerTexts(),
    open: true,
    disclosure: 'nothing',
    tally: null,
    participantCount: 40,
    answerCount: 38,
    ownAnswer: null,
    firstVote: { tally: null, ownAnswer: null },
    correctAnswer: null,
  }
  await show({ question }, 'footer [role=status]')
  await capture('vote')
  const firstVote = { tally: votes(17, 14, 8), ownAnswer: null }
  const closed = { ...question, open: false, disclosure: 'votes' as const, tally: votes(29, 6, 3), firstVote }
  await show({ question: closed }, '.cause-ballot small')
  await capture('votes')
  await show(
    { question: { ...question, text: 'Could anybody have known?', options: ['Yes', 'No'] } },
    '.projector-options',
  )
  await capture('other-question')
  const previous = { round: 1, clusters: first.map(({ result }) => result) }
  await show({ ...debriefView(mission, second), round: 2, previous }, '.result-previous')
  await capture('chart-arrows')
  const clusters = initial.clusters.map(cluster => ({ ...cluster, recording: null, result: null }))
  await show({ phase: 'round', clusters }, '.projector-timer')
  await capture('play')
  const rounds = [140, 30, 0].map((made, index) => ({ round: 10 + index, met: 140, made }))
  const trends = [
    { code: 'tooFewPromises', missionId: 'paxos', rounds },
    { code: 'unrequestedValue', missionId: 'paxos', rounds },
    { code: 'replyBeforeChosen', missionId: 'paxos', rounds: [...rounds.slice(0, 1), { round: 11, met: 0, made: 0 }] },
  ]
  await show(showing({ kind: 'mistakes', trends }), '.slide-mistakes')
  await capture('mistakes')
  await show(showing({ kind: 'home', sheets: ['partition-table'] }), '.address-notice')
  await capture('home')
  await page.close()
}

export async function tourProjector(walk: TourContext): Promise<void> {
  const quorumStore = missions['quorum-store']!
  if (walk.wants('projector-class')) await tourClass(walk, quorumStore)
  if (walk.wants('projector-hall')) {
    const page = await walk.visit('/privacy')
    for await (const screen of walkHall(page, walk.url, 60, 5))
      await walk.capture(`projector-hall-${screen}`, page, true, SIZES.slice(0, 2))
    await page.close()
  }
  await tourCause(walk, 'projector-cause-bots-spanish', quorumStore, ['good'], 'es')
  for (const mission of Object.values(missions))
    await tourCause(walk, `projector-cause-${mission.id}`, mission, [
      'agreeing',
      ...Object.keys(mission.protocol.misconceptions).slice(0, 2),
    ])
}
