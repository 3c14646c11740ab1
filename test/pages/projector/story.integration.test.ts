import { describe, expect, test } from 'vitest'
import type { Cue } from '#shared/classroom/lesson/plan.ts'
import { RESULT_PARTS } from '#shared/classroom/lesson/slides.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts } from '#text/lesson-plans'
import { texts as homeText } from '#text/class-home'
import { texts as frameText } from '#text/instructor-frame'
import { texts as sequenceText } from '#text/sequence'
import { expectOk, startRound } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass, pressSpaceFor, stepThroughStory } from '../instructor/steps.ts'

const waitForStep = (tab: Tab, kind: string) => tab.find(`.projector-story [data-kind=${kind}] .sequence-figure svg`)
const vote = (view: Tab) => pressSpaceFor(view, texts.results.cause, texts.next.vote, texts.next.answer)

describe('the story on the projector', () => {
  const site = setUpSite()

  /** Ends a round of two clusters, in the first of which node A led without votes. `cues` follow it in a lesson. */
  async function endRoundWithViolation(cues?: Cue[], culprits = 1) {
    const created = await openClass(site, 6)
    const { instructor, students, command } = created
    await startRound(instructor, 3, false, { level: 'L2' })
    if (cues !== undefined) {
      const steps = [{ kind: 'play', minutes: 10, cues: [{ kind: 'round', minutes: 5 }, ...cues] }] as const
      await command({ kind: 'session', plan: { ...missionLesson('election'), steps } })
    }
    for (const student of students.slice(0, culprits))
      for (const kind of ['start-election', 'become-leader']) await expectOk(student.act({ kind }))
    await site.clock.advanceUntil('the violation', () =>
      instructor.all('clusterResult').some(it => it.incidents?.length),
    )
    await command({ kind: 'pause' }, { kind: 'end' })
    await instructor.first('recordings')
    return created
  }

  test('leads from the end of a round through the vote and the story to the example, with Space alone', async () => {
    const { openView, openProjector } = await endRoundWithViolation()
    const [view, projector] = [await openView(), await openProjector()]
    await projector.find('.projector-chart')
    await vote(view)
    await projector.find('.is-answer', sequenceText.source.cluster)
    const kinds = await stepThroughStory(view, projector, texts.next.round)
    expect(kinds.join(' ')).toMatch(/knowledge decision .*harm what-if .*harm what-if$/)
    await projector.find('.projector-story', sequenceText.source.example)
    await view.find('.frame-bottom', betweenText.say.storySteps['what-if'])
    expect(projector.text()).not.toMatch(/Student 1|Heron/)

    await Promise.all([view.reload(), projector.reload()])
    await waitForStep(projector, 'what-if')
    await pressSpaceFor(view, texts.next.round)
    await projector.find('.projector-briefing')
  })

  test("has its vote on a student's page too, as a diagram and as text, and marks the mistake only with the answer", async () => {
    const { code, openView, openProjector } = await endRoundWithViolation()
    const [view, projector] = [await openView(), await openProjector()]
    await pressSpaceFor(view, texts.results.cause, texts.next.vote)
    await projector.find('.is-question .ballot-legend [role=status]')
    const student = await site.visit(`/play?code=${code}#name=Late`)
    await student.find('.story-vote .seq-drawing')
    await student.find('.story-vote', sequenceText.source.anyCluster)
    expect(student.all('.seq-mistake, .seq-wrong')).toEqual([])
    await student.click('button', sequenceText.showText)
    await student.find('.seq-sentences li')
    expect(student.texts('.seq-sentences li')).toEqual(projector.texts('.sequence-figure li'))

    await student.press('1')
    await view.waitForText(betweenText.areRight({ right: 1, total: 1 }))
    await pressSpaceFor(view, texts.next.answer)
    await Promise.all([projector.find('.is-answer'), student.find('.story-vote .is-right')])
    expect(student.texts('.story-vote > header h2')).toEqual(projector.texts('h1'))
    expect(student.texts('.seq-sentences li')).toEqual(projector.texts('.sequence-figure li'))
  })

  test('is previewed beside the chart, except on one screen', async () => {
    const view = await (await endRoundWithViolation()).openView()
    await view.find('.story-preview .seq-mistake')
    await view.find('.story-account', betweenText.story.from({ cluster: 'Heron' }))
    expect(view.text()).not.toContain(betweenText.story.unprojectable)
    await view.press('w')
    await view.find('.one-screen .projector-chart')
    expect(view.all('.sequence-figure, .story-account')).toEqual([])
  })

  test('says why the example comes first when every node is guilty', async () => {
    const view = await (await endRoundWithViolation(undefined, 6)).openView()
    await view.find('.story-account', betweenText.story.unprojectable)
  })

  test('stays chosen over a reload and another slide, and can be exchanged once it is told', async () => {
    const results = RESULT_PARTS.map((part): Cue => ({ kind: 'result', part }))
    const view = await (await endRoundWithViolation(results.toSpliced(1, 0, { kind: 'terms' }))).openView()
    await view.click('button', texts.next.otherStory)
    await view.find('.story-account', betweenText.story.example)
    await view.reload()
    await pressSpaceFor(view, texts.cues.terms)
    await vote(view)
    await pressSpaceFor(view, texts.results.story)
    await view.find('.projector-story', sequenceText.source.example)
    await view.click('button', texts.next.chooseStory)
    await vote(view)
    await view.find('.is-answer', sequenceText.source.cluster)
  })

  test('does not take a question with the same options for its vote', async () => {
    const { command, openProjector } = await endRoundWithViolation()
    await command({ kind: 'show', slide: { kind: 'result', part: 'cause' } })
    const projector = await openProjector()
    await projector.find('.ballot')
    await command({ kind: 'ask', text: 'Who leads?', options: projector.texts('.ballot span') })
    await projector.find('.projector-asking', 'Who leads?')
  })

  test('leaves its vote on the class home', async () => {
    const { instructor, students, command, openView } = await endRoundWithViolation()
    const view = await openView()
    await pressSpaceFor(view, texts.results.cause, texts.next.vote)
    const { question } = await instructor.first('question', message => message.question !== null)
    students[1]!.room.send('answer', { seq: 1, question: question?.n, option: 0, confidence: null })
    await view.waitForText(betweenText.areRight({ right: 1, total: 1 }))
    await command({ kind: 'brief' })
    await view.click('button', frameText.home)
    await view.find('.past-vote:has(a[href*="#decision="])', homeText.votes.right({ right: 1, total: 1 }))
  })

  test('goes on with the lesson and back into the story, on one screen', async () => {
    const results = (['chart', 'story'] as const).map((part): Cue => ({ kind: 'result', part }))
    const view = await (await endRoundWithViolation([...results, { kind: 'terms' }])).openView()
    await stepThroughStory(view, view, texts.cues.terms)
    await view.press('w')
    await view.find('.one-screen footer', texts.cues.terms)
    await view.press(' ')
    await view.find('.slide-terms')
    for (const kind of ['what-if', 'harm']) {
      await view.press('{ArrowLeft}')
      await waitForStep(view, kind)
    }
  })

  test('follows the answer in a saved plan that does not list it', async () => {
    const results = (['chart', 'cause', 'answer'] as const).map((part): Cue => ({ kind: 'result', part }))
    const view = await (await endRoundWithViolation([...results, { kind: 'terms' }])).openView()
    await vote(view)
    await pressSpaceFor(view, texts.results.story)
    await view.findControl('button', texts.next.skipStory)
    await view.press('{ArrowLeft}')
    expect(await stepThroughStory(view, view, texts.cues.terms)).toContain('what-if')
  })
})
