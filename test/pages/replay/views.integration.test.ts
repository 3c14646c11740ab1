import { beforeAll, describe, expect, test } from 'vitest'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { runChallengeInSteps } from '#shared/challenges/run.ts'
import { describeIncident } from '#shared/describe/incident.ts'
import { formatScoredMoves } from '#shared/describe/results.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { texts as momentText } from '#text/moment'
import { texts as playText } from '#text/play'
import { texts } from '#text/replay'
import { texts as sequenceText } from '#text/sequence'
import { texts as storyText } from '#text/story'
import { playAnnotatedRound, QUESTION } from '../../e2e/replay/annotated-round.ts'
import { startRound } from '../../server/harness/classroom.ts'
import { answerCarelessly, playDecisionCards } from '../../shared/missions/card-students.ts'
import { analyse } from '../../shared/review/story/samples.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'
import { waitForDebrief } from '../student/steps.ts'
import { openReplay, showDiagram } from './steps.ts'

const site = setUpSite()

const plain = (sentence: string): string => sentence.replaceAll('**', '')

describe('a replay with violations', () => {
  const mission = missions['quorum-store']!
  let recording: Recording
  let analysis: ReturnType<typeof analyse>
  beforeAll(() => {
    // Every test's page replays the whole round, so it is only long enough for a second incident.
    const strategy = answerCarelessly(50)
    recording = playDecisionCards(mission, { seed: 3, stage: 'guided', strategy, untilMs: 45_000 })
    analysis = analyse(mission, recording)
  })
  const best = () => analysis.story.incident!
  const openBest = () => openReplay(site, recording, `#decision=${best().id}`)

  test('shows an incident with its card, the marked options and the reason', async () => {
    const tab = await openBest()
    const { title, decision } = describeIncident(best(), mission)
    await tab.find('.replay-headline', title)
    await tab.find('[data-side="saw"] [data-tone="wrong"]', momentText.pressed({ isOwn: false, verdict: 'unsafe' }))
    await tab.find('[data-side="saw"] [data-tone="right"]', momentText.right)
    await tab.find('[data-side="truth"]', plain(decision!.sentence))
  })

  test("leads from the overview through the round's story with Space, and then to its moment", async () => {
    const tab = await openReplay(site, recording)
    await tab.press('s')
    for (const { sentence } of analysis.story.steps) {
      await tab.find('.story-step-sentence', plain(sentence))
      await tab.press(' ')
    }
    await tab.find(`.replay-panes[data-moment="${best().id}"]`)
  })

  test("lists a node's scored answers under its score, and keeps the chosen one across a reload", async () => {
    const tab = await openBest()
    const { moves } = analysis.results.studentScore(1)!
    await tab.click('radio', 'B')
    await tab.find('.replay-score', formatScoredMoves(moves))
    const answers = tab.all('.replay-row:not([data-tone="fault"])')
    expect(answers).toHaveLength(moves.right + moves.wrong)
    const row = answers.at(-1)!
    const selector = `.replay-panes[data-moment="${row.dataset['row']}"]`
    await tab.user.click(row)
    await tab.find(selector, texts.panes.saw({ node: 'B', isOwn: false }))
    await tab.advance(500)
    await tab.reload()
    await tab.find(selector)
    await tab.find('.replay-score')
  })

  test("says that the link's moment is unknown", async () => {
    const tab = await openReplay(site, recording, '#incident=0')
    await tab.find('.replay-warnings', texts.unknownLink)
  })

  test('marks the mistake in the diagram, and reads both panes as text', async () => {
    const tab = await openBest()
    await showDiagram(tab)
    await tab.find('.seq-drawing', storyText.labels.mistake)
    for (const name of [texts.tools.menu, sequenceText.showText]) await tab.click('button', name)
    await tab.find('[data-side="truth"] .seq-sentences')
    await tab.find('[data-side="saw"] .moment-summary')
  })

  test('plays on past a mistake with Space', async () => {
    const tab = await openReplay(site, recording, `#t=${best().decision.atMs - 300}`)
    await tab.press(' ')
    await tab.advance(1_000)
    expect(Number((await tab.find('.lanes-cursor')).getAttribute('aria-valuenow'))).toBeGreaterThan(
      best().decision.atMs / 1_000 + 1,
    )
    await tab.findControl('button', texts.playback.pause)
  })

  test("takes the projector's layout if no projector view answers, and covers the answer at first", async () => {
    const tab = await openBest()
    await tab.click('button', texts.projector.start)
    await tab.advance(1_000)
    await tab.find('.replay-projected h1', texts.projector.question({ node: best().node! }))
    expect(tab.all('[data-mark], .replay-list, .lanes, [data-side="truth"] .board-picture')).toEqual([])
    await tab.press('{PageDown}')
    await tab.find('.replay-projected [data-mark="wrong"]')
    await tab.advance(500)
    expect(tab.url.hash).toContain('projector=answer')
    await tab.press('b')
    await tab.find('.replay-projected[data-blank]')
    await tab.press('{Escape}')
    await tab.find('.replay-list')
  })
})

test("steps to the instructor's question with its answers, and to a bookmark of version 2.0", async () => {
  const tab = await openReplay(site, playAnnotatedRound(), '#t=19999')
  await tab.press('{ArrowRight}')
  expect((await tab.findByRole('list', { name: QUESTION })).textContent).toContain(texts.account.sure({ percent: 90 }))
  await tab.user.click(await tab.find('.replay-row', 'The first leader'))
  await tab.find('.replay-headline', '0:33 The first leader')
})

test("shows a student's card as they saw it at the pause", async () => {
  const readCard = (tab: Tab, scope: string): string[] =>
    tab.all(`${scope} [data-option]`).map(({ dataset }) => dataset['option']!)
  const { instructor, join, command } = await openClass(site)
  const student = await join()
  await startRound(instructor, 3, false, { mission: 'heartbeat', level: 'L2' })
  await student.find('.play-screen')
  // The student is isolated, so that the card shows a decision.
  await command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null })
  await site.clock.advance(5_000)
  await command({ kind: 'pause' })
  await student.waitForText(playText.stopped)
  await student.advance(1_000)
  await student.find('[data-option="suspect"]')
  const options = readCard(student, '.decision-card')
  const [cardText] = student.texts('.decision-card')
  await command({ kind: 'end' })
  await waitForDebrief(student)
  await student.click('button', texts.title)
  await expect.poll(() => student.profile.tabs[1]?.text()).toBeTruthy()
  const { pathname } = student.profile.tabs[1]!.url
  const tab = await student.profile.visit(`${pathname}#t=999999&node=A`)
  await tab.find('[data-side="saw"] h3', texts.panes.saw({ node: 'A', isOwn: true }))
  expect(readCard(tab, '.moment-options')).toEqual(options)
  expect(cardText).toContain(tab.texts('.moment-card-facts')[0])
  await tab.click('radio', 'B')
  await tab.find('.replay-list', texts.list.bot({ node: 'B' }))
  expect(tab.all('button', texts.projector.start)).toEqual([])
})

test("a classmate's answers are listed neither for a student nor without a key, which gets no file either", async () => {
  const { instructor, join, endRound } = await openClass(site, 1)
  const student = await join('Ben')
  await startRound(instructor, 3)
  await endRound()
  const path = `/replay/${(await instructor.first('recordings')).recordings[0]!.id}#node=A`
  await (await student.profile.visit(path)).find('.replay-list', texts.list.onlyOwn)
  const tab = await site.visit(path)
  await tab.find('.replay-list', texts.list.onlyOwn)
  expect([tab.all('.replay-score'), tab.all('button', texts.tools.share)]).toEqual([[], []])
  await tab.click('button', texts.tools.menu)
  await tab.click('button', texts.tools.export)
  await tab.waitForText(texts.save.noNames)
  expect(tab.texts('.export-list button')).not.toContain(texts.save.recording)
})

test("a challenge's run opens without a round's number, and shows every node's screen", async () => {
  const challenge = (await loadChallenge('quorum-store'))!
  const { recording } = runToCompletion(runChallengeInSteps(challenge, { readQuorum: 3, writeQuorum: 2 }))
  const tab = await openReplay(site, recording)
  expect(tab.texts('.replay-name').join().trim()).toBe('Quorums')
  for (const node of recording.header.nodes) {
    await tab.click('radio', node)
    await tab.find('[data-side="saw"]', texts.panes.saw({ node, isOwn: false }))
    expect(tab.all('.panel-error')).toEqual([])
  }
})

test("has Sharding's invariants and its comparison with replication under Results", async () => {
  const mission = missions['sharding']!
  const tab = await openReplay(site, playDecisionCards(mission, { seed: 1, stage: 'guided', untilMs: 20_000 }))
  await tab.click('button', texts.tools.results)
  for (const { name } of Object.values(mission.scoring.invariants)) await tab.find('.results-invariants', name)
  await tab.find('dialog .counterfactual')
})
