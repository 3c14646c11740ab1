import { describe, expect, test } from 'vitest'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { firstLesson, screensStep } from '#shared/lesson/plans/presets.ts'
import { texts } from '#text/compare-screens'
import { texts as planTexts } from '#text/lesson-plans'
import { setUpSite } from '../harness/site.ts'
import { openClass, pressSpaceFor } from '../instructor/steps.ts'

describe('Compare screens', () => {
  const site = setUpSite()

  /** Plays a round of one minute with Ana and the other students, up to the question. */
  async function reachQuestion(otherCount: number, faults: FaultChoice) {
    const { instructor, command, join, openView } = await openClass(site, otherCount)
    const ana = await join('Ana')
    const steps = [{ kind: 'play', minutes: 1, cues: [{ kind: 'round', minutes: 1, faults }] } as const, screensStep]
    await command({ kind: 'session', plan: { ...firstLesson, steps } }, { kind: 'start', chaos: true })
    await site.clock.advanceUntil('the debrief', () => instructor.lobby.phase === 'debrief', 500)
    expect(instructor.lobby.shown).toMatchObject({ kind: 'screens', part: 'question' })
    return { ana, openView }
  }

  test('shows a lone student both sides during the question', async () => {
    const { ana } = await reachQuestion(0, 'mission')
    await ana.findByRole('button', { name: texts.continue })
    expect(ana.all('.moment-pane')).toHaveLength(2)
  })

  test('shows a cluster without a split its debrief', async () => {
    const { ana } = await reachQuestion(1, 'none')
    await ana.find('.debrief-screen')
  })

  test('offers Back at the answer, but not at the question, before which the debrief would show', async () => {
    const view = await (await reachQuestion(1, 'mission')).openView()
    await pressSpaceFor(view, planTexts.screens.answer)
    await view.click('button', planTexts.next.back)
    await view.find('.frame-next', planTexts.screens.answer)
    expect(view.all('button', planTexts.next.back)).toEqual([])
  })
})
