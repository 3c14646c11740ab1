import { beforeAll, describe, expect, test } from 'vitest'
import { describeFact, describeViolation } from '#shared/describe/facts.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { texts as playText } from '#text/play'
import { texts } from '#text/replay'
import { texts as sequenceText } from '#text/sequence'
import { texts as storyText } from '#text/story'
import { playAnnotatedRound, QUESTION } from '../../e2e/replay/annotated-round.ts'
import { replay } from '../../helpers/recordings.ts'
import { startRound } from '../../server/harness/classroom.ts'
import { answerCarelessly, playDecisionCards } from '../../shared/missions/card-students.ts'
import { analyse } from '../../shared/review/story/samples.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'
import { waitForDebrief } from '../student/steps.ts'
import { chooseFile, openReplay, showAllMessages } from './steps.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { runChallengeInSteps } from '#shared/challenges/run.ts'

const site = setUpSite()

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

  test('leads through its steps and back to the first, with Space alone', async () => {
    const tab = await openReplay(site, recording)
    for (const { sentence } of analysis.story.steps) {
      await tab.find('.story-step-sentence', sentence.replaceAll('**', ''))
      await tab.press(' ')
    }
    await tab.find('.story-step-sentence', analysis.story.steps[0]!.sentence)
  })

  test.each(['link', 'menu'])('shows the incident that the %s names, with its witness one step further', async way => {
    const { id, violation } = runToCompletion(analysis.results.incidents.highlightsInSteps(2))[1]!
    const tab = await openReplay(site, recording, way === 'link' ? `#incident=${id}` : '')
    if (way === 'menu') {
      await tab.click('button', texts.story.others)
      await tab.user.click(tab.all('.menu-items button')[1]!)
    }
    await tab.click('button', texts.story.witness)
    await tab.find('dialog', describeViolation(violation!, mission))
    expect(tab.url.hash).toBe(`#incident=${id}`)
  })

  test("says that the link's incident is unknown", async () => {
    const tab = await openReplay(site, recording, '#incident=0')
    await tab.find('.replay-warnings', texts.story.unknown)
  })

  test("marks a student's node in a diagram that can also be read as text", async () => {
    const tab = await openReplay(site, recording, '#node=C')
    await tab.find('.seq-drawing', sequenceText.you)
    for (const name of [texts.figure.menu, texts.figure.text]) await tab.click('button', name)
    await tab.find('.seq-sentences')
  })

  test('opens All messages at the decision that the story tells', async () => {
    const tab = await openReplay(site, recording)
    await showAllMessages(tab)
    const { decision } = analysis.story
    await tab.find(
      '.event-list [aria-current="true"]',
      `${formatClock(decision.atMs)} ${describeFact(decision, mission)}`,
    )
    await tab.find('.seq-drawing', storyText.labels.mistake)
  })

  test('turns the page in All messages, and jumps to the next mistake', async () => {
    const tab = await openReplay(site, recording, '#t=0')
    await showAllMessages(tab)
    await tab.click('button', texts.allMessages.later)
    await tab.waitForText('Page 2 of ')
    await tab.click('button', texts.scrub.incident)
    await tab.find('.seq-drawing', storyText.labels.mistake)
  })
})

describe('All messages', () => {
  let recording: Recording
  beforeAll(() => {
    recording = playAnnotatedRound()
  })
  const expectTime = (tab: Tab, ms: number) => tab.find('.playback time', formatClock(ms))
  async function openAt(ms: number): Promise<Tab> {
    const tab = await openReplay(site, recording, `#t=${ms}`)
    await showAllMessages(tab)
    await expectTime(tab, ms)
    return tab
  }

  test("shows a chosen node's events", async () => {
    const tab = await openAt(41_500)
    await tab.select(texts.allMessages.node, 'B')
    await tab.findByRole('region', { name: texts.allMessages.eventsAt({ node: 'B' }) })
  })

  test("steps from the link's time with the arrows, and plays with Space", async () => {
    const tab = await openAt(41_500)
    const next = replay(recording).facts.find(({ atMs }) => atMs > 41_500)!
    await tab.press('{ArrowRight}')
    await expectTime(tab, next.atMs)
    await tab.press(' ')
    await tab.waitForNone('.playback time', formatClock(next.atMs))
  })

  test('jumps between questions and bookmarks, and lists the answers', async () => {
    const tab = await openAt(0)
    await tab.findByLabelText(texts.scrub.questionAsked({ clock: '00:20.0', question: QUESTION }))
    for (const [key, ms] of [
      [']', 20_000],
      [']', 33_000],
      ['{End}', 60_000],
      ['[[', 33_000],
    ] as const) {
      await tab.press(key)
      await expectTime(tab, ms)
    }
    await tab.click('button', texts.scrub.moments)
    expect((await tab.findByRole('list', { name: QUESTION })).textContent).toContain(
      texts.moments.sure({ percent: 90 }),
    )
  })

  test('keeps a named bookmark across a reload, until its key removes it', async () => {
    const tab = await openAt(0)
    const clock = '01:00.0'
    await tab.press('{End}m')
    await tab.findByLabelText(texts.scrub.mark({ clock }))
    await tab.click('button', texts.scrub.moments)
    await tab.user.type(await tab.findByLabelText(texts.moments.note({ clock })), 'The end{Escape}')
    await tab.reload()
    await chooseFile(tab, recording)
    await showAllMessages(tab)
    await tab.findByLabelText(texts.scrub.markWithText({ clock, text: 'The end' }))
    await tab.press('{End}m')
    await tab.waitForNone(`[aria-label^="${texts.scrub.mark({ clock })}"]`)
  })
})

describe("a replay of a class's round", () => {
  test("shows a node's screen as its student saw it at the pause", async () => {
    const parts = [
      '.live-board .sr-only',
      '.play-board > .sr-only',
      '.situation-queue',
      '.decision-card > :not(.sr-only)',
      '.client-tally',
    ]
    const readScreen = (tab: Tab): string[][] => parts.map(part => tab.texts(`.play-screen ${part}`))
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
    const live = readScreen(student)
    expect(live).not.toContainEqual([])
    await command({ kind: 'end' })
    await waitForDebrief(student)
    await student.click('button', texts.title)
    await expect.poll(() => student.profile.tabs[1]?.text()).toBeTruthy()
    const tab = student.profile.tabs[1]!
    await showAllMessages(tab)
    await tab.find('.replay-toolbar')
    await tab.user.click(tab.all('.replay-toolbar [role="radio"]')[2]!)
    await tab.press('{End}')
    await expect.poll(() => readScreen(tab)).toEqual(live)
    await tab.press('{Home}')
    await expect.poll(() => readScreen(tab)[0]).not.toEqual(live[0])
  })
})

test("a challenge's run opens with its story, and shows the screen of the node that chose the setting", async () => {
  const challenge = (await loadChallenge('quorum-store'))!
  const { recording } = runToCompletion(runChallengeInSteps(challenge, { readQuorum: 3, writeQuorum: 2 }))
  const tab = await openReplay(site, recording)
  await showAllMessages(tab)
  await tab.find('.replay-toolbar')
  await tab.user.click(tab.all('.replay-toolbar [role="radio"]')[2]!)
  await tab.press('{End}')
  await tab.find('.play-screen .play-dock-card > *')
  expect(tab.all('.panel-error')).toEqual([])
})
