import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { needs } from '../needs.ts'
import { done, joinAt, openAt } from '../server/harness/classroom.ts'
import { site } from './browser.ts'

/** Covers zoom, reduced motion, forced colours and browsers that are too old. */

/** 1366x768 at 200%. */
const magnified = { width: 683, height: 384 }

/** Returns the controls that cannot be reached, because they are clipped outside any scroll container or covered. */
function unreachable(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = []
    const root = document.documentElement
    const dialog = document.querySelector('dialog[open]')
    if (root.scrollWidth > root.clientWidth + 1) found.push(`the page scrolls sideways: ${root.scrollWidth} px`)
    for (const element of (dialog ?? document).querySelectorAll(
      'button, a[href], select, input:not([type=file], .code-field)',
    )) {
      if (
        !element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true }) ||
        element.closest('.sr-only, [inert]') !== null
      )
        continue
      element.scrollIntoView({ block: 'center', inline: 'center' })
      const { left, right, top, bottom } = element.getBoundingClientRect()
      const at = document.elementFromPoint((left + right) / 2, (top + bottom) / 2)
      if (at === null || !(element.contains(at) || at.contains(element)))
        found.push(
          `${element.tagName.toLowerCase()}.${element.className} "${(element.textContent ?? '').trim().slice(0, 30)}"`,
        )
    }
    scrollTo(0, 0)
    return found
  })
}

const endless = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    document.getAnimations().flatMap(one => {
      const { iterations, duration } = one.effect?.getComputedTiming() ?? {}
      return iterations === Infinity || (one.playState === 'running' && Number(duration) > 100)
        ? [one instanceof CSSAnimation ? one.animationName : 'a transition']
        : []
    }),
  )

describe.skipIf(needs('chromium'))('accessibility', () => {
  const at = site('comfort')

  test(
    'keeps every control reachable at 200% zoom, with no sideways scroll and no animation under reduced motion',
    { timeout: 180_000 },
    async () => {
      const { code, secret } = await openAt(at.served.url)
      const join = await at.visit('/')
      await join.setViewportSize(magnified)
      await join.getByRole('heading', { name: 'You are one machine' }).waitFor()
      expect(await unreachable(join)).toEqual([])
      await join.emulateMedia({ reducedMotion: 'reduce' })
      await join.locator('.code-field').fill(code)
      await join.getByText('Nobody is here yet.').waitFor()
      await join.getByRole('button', { name: 'Join the class' }).click()
      await join.getByText('You are A.').waitFor()
      expect(await unreachable(join)).toEqual([])
      const instructorView = await at.visit(`/host#${code}.${secret}`)
      await instructorView.emulateMedia({ reducedMotion: 'reduce' })
      await instructorView.setViewportSize(magnified)
      await instructorView.getByText('1 student here').waitFor()
      expect(await unreachable(instructorView)).toEqual([])
      const instructor = await joinAt(at.served.url, code, { role: 'host', secret, device: 'comfort' })
      await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L1', clusterSize: 5, minutes: 10 }))
      await done(instructor.command({ kind: 'brief' }))
      await join.getByText('Your mission').waitFor()
      expect(await unreachable(join)).toEqual([])
      await done(instructor.command({ kind: 'start', chaos: false }))
      await done(instructor.command({ kind: 'speed', speed: 4 }))
      await join.locator('.dock').waitFor()
      await instructorView.locator('.cockpit').waitFor()
      expect(await unreachable(instructorView)).toEqual([])
      await instructorView.locator('.fault-key[data-fault="latency"]').click()
      await instructorView.getByRole('button', { name: 'Start', exact: true }).waitFor()
      expect(await unreachable(instructorView)).toEqual([])
      await instructorView.getByRole('button', { name: 'Start', exact: true }).click()
      await instructorView.locator('.fault-chip').first().waitFor()
      await join.locator('.slip-hot').waitFor()
      expect(await unreachable(join)).toEqual([])
      expect(await unreachable(instructorView)).toEqual([])
      for (const page of [join, instructorView]) await expect.poll(() => endless(page)).toEqual([])
      await done(instructor.command({ kind: 'end' }))
      await join.getByText('The round is over.').waitFor()
      expect(await unreachable(join)).toEqual([])
      await instructorView.getByText('Watch', { exact: true }).first().waitFor()
      expect(await unreachable(instructorView)).toEqual([])
      const replay = await at.visit(
        (await instructorView.getByText('Watch', { exact: true }).first().getAttribute('href')) ?? '',
      )
      await replay.setViewportSize(magnified)
      await replay.locator('.replay').waitFor()
      expect(await unreachable(replay)).toEqual([])
      const report = await at.visit(
        (await instructorView.getByRole('link', { name: 'Report on' }).first().getAttribute('href')) ?? '',
      )
      await report.setViewportSize(magnified)
      await report.locator('.report-seats').waitFor()
      expect(await unreachable(report)).toEqual([])
    },
  )

  test('detects a planted endless animation and covered controls', async () => {
    const page = await at.visit('/')
    await page.getByRole('heading', { name: 'You are one machine' }).waitFor()
    await page.evaluate(() => {
      document.body.insertAdjacentHTML('beforeend', '<i id="mover">.</i><div id="lid"></div>')
      Object.assign(document.getElementById('lid')?.style ?? {}, { position: 'fixed', inset: '0', zIndex: '99' })
      document
        .getElementById('mover')
        ?.animate([{ opacity: 0 }, { opacity: 1 }], { duration: 500, iterations: Infinity })
    })
    expect(await endless(page)).toEqual(['a transition'])
    expect((await unreachable(page)).length).toBeGreaterThan(3)
  })

  test('keeps focus and selection visible in forced-colours mode', async () => {
    const page = await at.visit('/styleguide.html?still')
    await page.emulateMedia({ forcedColors: 'active' })
    await page.getByRole('heading', { name: 'Style guide' }).waitFor()
    const seen = await page.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>('.segmented [aria-checked="true"], .button[aria-pressed="true"]')].map(
        one => {
          const other = one.parentElement?.querySelector('[aria-checked="false"]')
          const style = getComputedStyle(one)
          const beside = other === null || other === undefined ? null : getComputedStyle(other)
          one.focus()
          return {
            differs:
              beside === null ||
              style.backgroundColor !== beside.backgroundColor ||
              style.outlineStyle !== beside.outlineStyle ||
              style.textDecorationLine !== beside.textDecorationLine,
            focus: getComputedStyle(one).outlineStyle,
          }
        },
      ),
    )
    expect(seen.length).toBeGreaterThan(0)
    expect(seen.filter(({ differs, focus }) => !differs || focus === 'none')).toEqual([])
  })

  test('shows a bilingual warning only if the scripts never run', async () => {
    const context = await at.browser.newContext()
    try {
      const page = await context.newPage()
      await page.route('**/*.js', route => route.abort())
      await page.goto(at.served.url)
      const warning = page.locator('.is-late')
      expect(await warning.isVisible()).toBe(false)
      await page.evaluate(() => {
        for (const one of document.getAnimations()) one.finish()
      })
      await expect.poll(() => warning.locator('p:visible').count()).toBe(2)
      expect(await warning.textContent()).toContain('too old')
    } finally {
      await context.close()
    }
    const { code, secret } = await openAt(at.served.url)
    const page = await at.laptop()
    for (const path of [
      '/',
      `/host#${code}.${secret}`,
      '/host',
      '/wall',
      '/lab',
      '/preflight',
      '/privacy',
      '/replay',
      '/report',
      `/play?code=${code}#name=Ada`,
      '/styleguide?still',
      '/nowhere',
    ]) {
      await page.goto(at.served.url + path)
      await page.locator('#app :is(h1, h2)').first().waitFor()
      expect([path, await page.locator('.not-running').count()]).toEqual([path, 0])
    }
  })

  test('explains a character that cannot occur in a class code', async () => {
    const page = await at.visit('/')
    await page.locator('.code-field').pressSequentially('AO')
    await page.getByText('No code has O.').waitFor()
    expect(await page.locator('.code-field').inputValue()).toBe('A')
    await page.locator('.code-field').pressSequentially('B')
    await page.getByText('Six letters and figures').waitFor()
  })

  test("shows a term's tooltip for mouse, touch and keyboard, with one tab stop for the state panel", async () => {
    const { code, secret } = await openAt(at.served.url)
    const instructor = await joinAt(at.served.url, code, { role: 'host', secret, device: 'terms' })
    const page = await at.visit(`/${code}`)
    const meanings = page.locator('.meanings')
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.getByText('You are A.').waitFor()
    await done(instructor.command({ kind: 'set-up', scenario: 'election', level: 'L2', clusterSize: 3 }))
    await done(instructor.command({ kind: 'brief' }))
    await done(instructor.command({ kind: 'start', chaos: false }))
    await page.locator('.plate .term').first().hover()
    await meanings.getByText('A numbered period').waitFor()
    // The tooltip stays open under the pointer, and Escape dismisses it.
    await meanings.hover()
    expect(await meanings.isVisible()).toBe(true)
    await page.keyboard.press('Escape')
    await meanings.waitFor({ state: 'detached' })
    const stops: string[] = []
    while (stops.length < 30 && (await meanings.count()) === 0) {
      await page.keyboard.press('Tab')
      stops.push(await page.evaluate(() => document.activeElement?.className ?? ''))
    }
    expect(await meanings.locator('b').allTextContents()).toEqual(['term', 'timeout'])
    expect(stops.filter(name => name === 'explained')).toHaveLength(1)
    expect(stops).not.toContain('term')
    await page.keyboard.press('Tab')
    await meanings.waitFor({ state: 'detached' })
    const tablet = await at.browser.newContext({ hasTouch: true })
    try {
      const touched = await tablet.newPage()
      await touched.goto(page.url())
      // Tap rather than click: a mouse pointer resting over the stage would close the tooltip.
      await touched.getByRole('button', { name: 'Yes, I am' }).tap()
      await touched.locator('.plate [data-term="term"]').first().tap()
      await touched.locator('.meanings').getByText('A numbered period').waitFor()
      await touched.locator('.now').tap()
      await touched.locator('.meanings').waitFor({ state: 'detached' })
    } finally {
      await tablet.close()
    }
  })
})
