import { describe, expect, test } from 'vitest'
import type { Cue } from '#shared/classroom/lesson/plan.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { expectOk } from '../../server/harness/classroom.ts'
import { findLayoutProblems } from '../../shots/layout-problems.ts'
import { setUpApp } from '../browser.ts'
import { joinByLink, openClass } from '../journeys/steps.ts'

const MARKDOWN = `Any two **majorities** overlap, so \`R + W > N\`.

- A read meets the latest write
- See [the reading](https://example.org/quorums)

| N | Majority |
| - | -: |
| 3 | 2 |
| 7 | 4 |`

const HOSTILE_MARKDOWN = {
  script: '<script>alert(1)</script> a <script><img src=x onerror=alert(1)//',
  handlers: '<img src=x onerror=alert(1)> <svg onload=alert(1)></svg> <p onclick="alert(1)">a</p>',
  links:
    '[a](javascript:alert(1)) [b](JaVa&#x53;cript:alert(1)) <javascript:alert(1)> [c](data:text/html,a) [d](/api) [e]()',
  forms: '<form action="//example.org"><input name="password"></form>\n\n- [x] done',
  styles: '<style>*{display:none}</style> <p style="position:fixed">a</p>\n\n```x" class="button\na\n```',
  requests: '![a](https://example.org/a.png) ![b](data:image/svg+xml,a) <iframe src="//example.org"></iframe>',
  formulas: String.raw`$\href{javascript:alert(1)}{a}$ $\includegraphics{/a.png}$ $\def\a{x}\a$ $\ref{a}$ $\x</var><a>$`,
  quotes: '>'.repeat(1_500),
  lists: `${'- '.repeat(300)}a`,
  emphasis: `${'*'.repeat(700)}a${'*'.repeat(700)}`,
  cells: `${'|a'.repeat(200)}\n${'|-'.repeat(200)}${'\na'.repeat(300)}`,
}

describe('the instructor’s own material', () => {
  const app = setUpApp('own-material')

  async function openClassWithScreens() {
    const opened = await openClass(app)
    const student = await joinByLink(app, opened.code)
    const projector = await app.visit(`/projector#${opened.code}.${opened.secret}`)
    const show = (cue: Cue): Promise<void> =>
      expectOk(
        opened.instructor.command({
          kind: 'session',
          plan: { ...firstLesson, steps: [{ kind: 'concepts', minutes: 5, cues: [cue] }] },
        }),
      )
    return { ...opened, student, projector, show }
  }

  test('renders emphasis, tables and safe links on the projector and for students', async () => {
    const { student, projector, show } = await openClassWithScreens()
    await show({ kind: 'text', title: 'Why majorities?', markdown: MARKDOWN })
    for (const screen of [projector, student]) await screen.getByRole('cell', { name: '7' }).waitFor()
    expect(await student.locator('.markdown strong').textContent()).toBe('majorities')
    expect(await student.getByRole('link', { name: 'the reading' }).getAttribute('rel')).toBe('noopener noreferrer')
  })

  test('renders maths in slides and options, and loads its library only then', async () => {
    const { student, projector, show } = await openClassWithScreens()
    const requests: string[] = []
    student.on('request', request => requests.push(request.url()))
    const hasLoadedLibrary = (): boolean => requests.some(url => url.includes('/formula-'))
    await show({ kind: 'text', title: 'Prices', markdown: '$5 and $10, or `$a$`' })
    await student.getByText('$5 and $10, or $a$').waitFor()
    expect(hasLoadedLibrary()).toBe(false)
    await show({ kind: 'text', title: 'Majority', markdown: String.raw`Is $\lfloor N/2 \rfloor + 1$ enough?` })
    for (const screen of [projector, student]) await screen.locator('math', { hasText: '⌊' }).waitFor()
    expect(hasLoadedLibrary()).toBe(true)
    await show({ kind: 'question', text: 'How many?', options: [String.raw`$\frac{N}{2}$`, 'All'] })
    for (const screen of [projector, student]) await screen.locator('math mfrac').waitFor()
    await student.getByRole('button', { name: 'frac{N}{2}' }).waitFor()
  })

  test('keeps a long line of code on one line, on the projector and on a phone', async () => {
    const { student, projector, show } = await openClassWithScreens()
    await student.setViewportSize({ width: 320, height: 568 })
    const code = `~~~\n${'|-- put x -->   '.repeat(6)}|\n~~~`
    for (const cue of [
      { kind: 'text', title: 'Slide', markdown: code },
      { kind: 'question', text: `Safe?\n${code}`, options: ['Yes', 'No'] },
    ] as const) {
      await show(cue)
      const selector = cue.kind === 'text' ? '.text-slide pre code' : ':is(.question, .projector-asking) pre code'
      const measure = (screen: typeof student) =>
        screen.locator(selector).evaluate(element => {
          const range = new Range()
          range.selectNodeContents(element)
          const lineCount = new Set([...range.getClientRects()].map(({ top }) => top)).size
          return { lineCount, isInWindow: range.getBoundingClientRect().right <= innerWidth }
        })
      await expect.poll(() => measure(projector)).toEqual({ lineCount: 1, isInWindow: true })
      expect(await measure(student)).toMatchObject({ lineCount: 1 })
    }
  })

  test('renders hostile Markdown as a few inert elements without attributes of its choice', async () => {
    const { student, show } = await openClassWithScreens()
    for (const [name, markdown] of Object.entries(HOSTILE_MARKDOWN)) {
      const title = `<b>${name}</b>`
      await show({ kind: 'text', title, markdown })
      const body = student.locator('.text-slide', { hasText: title }).locator('.markdown')
      await body.waitFor()
      const elements = await body
        .locator('*')
        .evaluateAll(all =>
          all.map(element => [element.localName, ...element.getAttributeNames().toSorted()].join(' ')),
        )
      expect(
        elements.filter(element => !['p', 'ul', 'li', 'pre style tabindex', 'code'].includes(element)),
        name,
      ).toEqual([])
      expect(elements.length, name).toBeLessThan(10)
    }
  })

  test('fits the longest slides and the longest question on the projector and on a phone', async () => {
    const { instructor, student, projector, show } = await openClassWithScreens()
    await student.setViewportSize({ width: 320, height: 568 })
    const words = (length: number): string => 'Every quorum overlaps. '.repeat(70).slice(0, length)
    const isInWindow = (selector: string): Promise<boolean> =>
      projector
        .locator(selector)
        .evaluateAll(
          all =>
            all.length > 0 &&
            all
              .map(element => element.getBoundingClientRect())
              .every(({ right, bottom }) => right <= innerWidth && bottom <= innerHeight),
        )
    const slides = {
      table: `${'|Replica'.repeat(20)}\n${'|-'.repeat(20)}`,
      list: '- item\n'.repeat(40),
      prose: words(1_500),
    }
    for (const [name, markdown] of Object.entries(slides)) {
      await show({ kind: 'text', title: `${name} ${words(90)}`, markdown })
      await projector.getByRole('heading', { name }).waitFor()
      await expect.poll(() => isInWindow('.markdown *'), { message: name }).toBe(true)
    }
    expect(await findLayoutProblems(student)).toEqual([])
    const options = [1, 2, 3, 4, 5].map(n => `${n} ${words(58)}`)
    await show({ kind: 'question', text: words(400), options, right: { option: 0, why: words(400) } })
    await expect.poll(() => isInWindow('.projector-options li')).toBe(true)
    await expectOk(instructor.command({ kind: 'vote-again' }))
    await expectOk(instructor.command({ kind: 'close-question', disclosure: 'answer' }))
    await expect.poll(() => isInWindow('.vote-why')).toBe(true)
  })
})
