import { describe, expect, test } from 'vitest'
import { texts as homeText } from '#text/class-home'
import { texts } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as viewText } from '#text/instructor-view'
import { texts as projectorText } from '#text/projector'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { setUpSite } from '../harness/site.ts'
import { openClass, openPausedRound } from './steps.ts'

const { next, presenter } = lessonPlanText
const { pause, resume } = viewText.bar

describe('the keys of a lesson', () => {
  const site = setUpSite()

  test('pause and resume a round with any clicker, and never end it', async () => {
    const { view } = await openPausedRound(site)
    for (const [index, key] of ['{PageDown}', '{ArrowRight}', '{ArrowDown}', ' '].entries()) {
      await view.press(key)
      await view.find('.frame-next', index % 2 === 0 ? pause : resume)
    }
  })

  test('leave Space, but not Page Down, to a control that has the focus of the keyboard', async () => {
    const { view } = await openPausedRound(site)
    view.getByRole('switch', { name: frameText.advanced }).focus()
    await view.press(' {PageDown}')
    await view.find('.round-advanced')
    await view.find('.frame-next', pause)
  })

  test('go on after a click on a drop-down list', async () => {
    const view = await (await openClass(site)).openView()
    await view.click('combobox', texts.setup.mission)
    await view.press('{ArrowRight}')
    await view.find('.frame-next', next.attack)
  })

  test('leave a text field its characters', async () => {
    const { view } = await openPausedRound(site)
    await view.press('f')
    const field = await view.find<HTMLInputElement>('dialog[open] input.field')
    await view.user.type(field, 'b. ')
    expect(field.value).toContain('b. ')
  })

  test('close a dialog that was left open, and then go on', async () => {
    const { view } = await openPausedRound(site)
    await view.press('r')
    await view.find('dialog[open]')
    await view.press('{PageDown}')
    await view.waitForNone('dialog')
    await view.press('{PageDown}')
    await view.find('.frame-next', pause)
  })

  test('blank the projector during the question of a round, until the next step', async () => {
    const { view, command, openProjector } = await openPausedRound(site, 1)
    await command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] })
    const projector = await openProjector()
    await view.press('.')
    await projector.find('.slide-blank')
    await view.findControl('button', presenter.isBlank)
    await view.press('{PageDown}')
    await projector.waitForText('Who leads?')
  })

  test('run a round on one screen, which a clicker’s Escape does not leave', async () => {
    const { view } = await openPausedRound(site)
    for (const name of [presenter.menu, presenter.oneScreen]) await view.click('button', name)
    await view.find('.one-screen')
    await view.press('{Escape}{PageDown}')
    await view.find('.one-screen footer', pause)
  })

  test('leave Page Down to the browser on the class home', async () => {
    const { view, command, endRound } = await openPausedRound(site)
    await endRound()
    await command({ kind: 'session', plan: null })
    await view.find('.frame-next', homeText.start)
    const press = new view.window.KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true })
    view.body.dispatchEvent(press)
    expect(press.defaultPrevented).toBe(false)
  })

  describe('in the projector view', () => {
    test('reach the instructor view in the same browser', async () => {
      const { view, code, instructor } = await openPausedRound(site)
      const { links } = await instructor.first('instructorWelcome')
      const projector = await view.profile.visit(`/projector#${code}.${links?.projector}`)
      await projector.press('.')
      await projector.find('.slide-blank')
    })

    test('do nothing in another browser, and say so', async () => {
      const { instructor, openProjector } = await openPausedRound(site)
      const projector = await openProjector()
      await projector.press('{PageDown}')
      await projector.advance(2_000)
      await projector.waitForText(projectorText.keysNeedInstructor)
      expect(instructor.lobby.paused).toBe(true)
    })
  })
})
