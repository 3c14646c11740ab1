import { describe, expect, test } from 'vitest'
import { setAdmission } from '#client/api/work.ts'
import { texts } from '#text/join'
import { texts as playText } from '#text/play'
import { expectOk } from '../../server/harness/classroom.ts'
import { routeFetchTo, unwrap } from '../../server/coursework/work-fixtures.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'

const site = setUpSite()

describe('the start page', () => {
  async function visitWithPicture(prefersReducedMotion: string): Promise<Tab> {
    const profile = site.newProfile()
    profile.device = { prefersReducedMotion }
    const tab = await profile.visit('/')
    await tab.advance(1_000)
    await tab.find('.fault-label')
    tab.isClockHeld = true
    return tab
  }

  /** Returns whether the countdown of the picture's partition changes. */
  async function isPlaying(tab: Tab): Promise<boolean> {
    await tab.advance(1_000)
    const [before] = tab.texts('.fault-label')
    await tab.advance(2_000)
    return (await tab.find('.fault-label')).textContent !== before
  }

  test('proposes no nickname in a class that asks for real names', async () => {
    const { code, instructor } = await openClass(site)
    await expectOk(instructor.command({ kind: 'real-names', on: true }))
    const tab = await site.visit(`/?code=${code}`)
    expect(await tab.findControl('textbox', texts.realNameLabel)).toHaveProperty('value', '')
    expect(tab.queryByRole('button', { name: texts.anotherName })).toBeNull()
  })

  test('says that a class is locked instead of asking for a name, and asks once it is open again', async () => {
    routeFetchTo(() => site.url)
    const { code, secret } = await openClass(site)
    await unwrap(setAdmission({ code, key: secret }, 'locked'))
    const tab = await site.visit(`/?code=${code}`)
    await tab.find('[role="alert"]', texts.refused.locked)
    expect(tab.all('#join-name')).toEqual([])
    await unwrap(setAdmission({ code, key: secret }, 'open'))
    await tab.click('button', texts.tryAgain)
    await tab.find('#join-name')
  })

  test('reveals a prefilled name for a valid code, and joins on Enter', async () => {
    const { code } = await openClass(site)
    const tab = await site.visit('/')
    await tab.user.type(await tab.find('.code-field'), code.slice(0, -1))
    expect(tab.all('#join-name')).toEqual([])
    await tab.press(code.slice(-1))
    const { value: name } = await tab.find<HTMLInputElement>('#join-name:focus')
    await tab.press('{Enter}')
    await tab.waitForText(playText.meet({ name }))
  })

  test('takes the code from a short link', async () => {
    const tab = await site.visit(`/${(await openClass(site)).code}`)
    await tab.click('button', texts.joinClass)
    await tab.find('.meet-node')
  })

  test('explains a character that cannot occur in a class code', async () => {
    const tab = await site.visit('/')
    const field = await tab.find<HTMLInputElement>('.code-field')
    await tab.user.type(field, 'AO')
    await tab.waitForText(texts.lookAlike({ chars: 'O' }))
    expect(field.value).toBe('A')
    await tab.press('B')
    await tab.waitForText(texts.codeHint)
  })

  test('plays its round until it is paused', async () => {
    const tab = await visitWithPicture('no-preference')
    expect(await isPlaying(tab)).toBe(true)
    await tab.click('button', texts.round.pause)
    expect(await isPlaying(tab)).toBe(false)
  })

  test('stands still with reduced motion', async () => {
    const tab = await visitWithPicture('reduce')
    expect(await isPlaying(tab)).toBe(false)
    await tab.waitForText(new RegExp(texts.round.replaced({ node: '.' })))
  })
})

test.each([
  ['/projector', 'needs the key'],
  ['/replay', 'Watch a round again'],
  ['/play?code=AAAAAA', texts.noClass],
])('%s explains what its address lacks', async (path, text) => {
  await (await site.visit(path)).waitForText(text)
})
