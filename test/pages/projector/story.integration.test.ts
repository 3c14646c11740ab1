import { describe, expect, test } from 'vitest'
import type { Cue } from '#shared/classroom/session/plan.ts'
import { missionLesson } from '#shared/lesson/sessions/presets.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts } from '#text/session'
import { texts as storyText } from '#text/story'
import { expectOk, startRound } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass, pressSpaceFor, stepThroughStory } from '../instructor/steps.ts'

const waitForStep = (tab: Tab, kind: string) => tab.find(`.projector-story [data-kind=${kind}] .sequence-figure svg`)
const vote = (view: Tab) => pressSpaceFor(view, texts.results.cause, texts.next.vote, texts.next.answer)

describe('the story on the projector', () => {
  const site = setUpSite()

  /** Ends a round of two clusters, in the first of which node A led without votes. `cues` follow it in a lesson. */
  async function endRoundWithViolation(cues?: Cue[]) {
    const created = await openClass(site, 6)
    const { instructor, students, command } = created
    await startRound(instructor, 3, false, { level: 'L2' })
    if (cues !== undefined) {
      const steps = [{ kind: 'play', minutes: 10, cues: [{ kind: 'round', minutes: 5 }, ...cues] }] as const
      await command({ kind: 'session', plan: { ...missionLesson('election'), steps } })
    }
    for (const kind of ['start-election', 'become-leader']) await expectOk(students[0]!.act({ kind }))
    await site.clock.advanceUntil('the violation', () => instructor.all('clusterResult').some(it => it.causes?.length))
    await command({ kind: 'pause' }, { kind: 'end' })
    await instructor.first('recordings')
    return created
  }

  test('leads from the end of a round through the vote and the story to its what-if, with Space alone', async () => {
    const { openView, openProjector } = await endRoundWithViolation()
    const [view, projector] = [await openView(), await openProjector()]
    await projector.find('.projector-chart')
    await vote(view)
    const { textContent: answer } = await projector.find('.is-answer h1')
    const kinds = await stepThroughStory(view, projector, texts.next.round)
    expect(kinds.join(' ')).toMatch(/knowledge decision .*harm what-if$/)
    expect(projector.texts('h1')).toEqual([answer])
    await projector.find('.story-step-sentence', /^Had A /)
    await view.find('.frame-bottom', betweenText.say.storySteps['what-if'])
    expect(projector.text()).not.toMatch(/Student 1|Heron/)

    await Promise.all([view.reload(), projector.reload()])
    await waitForStep(projector, 'what-if')
    await pressSpaceFor(view, texts.next.round)
    await projector.find('.projector-briefing')
  })

  test("offers another cluster's story only after the vote", async () => {
    const view = await (await endRoundWithViolation()).openView()
    await view.user.click(await view.find('.cluster-row', 'Plover'))
    await view.user.click(await view.find('.cluster-summary'))
    expect(view.all('button', texts.next.clusterStory)).toEqual([])
    await vote(view)
    await view.click('button', texts.next.clusterStory)
    await view.find('.projector-story h1', storyText.titles.noViolation)
    await pressSpaceFor(view, storyText.headings.rule)
    await waitForStep(view, 'rule')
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
