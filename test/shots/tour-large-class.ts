import { openFault, showSection } from '../e2e/instructor/round-steps.ts'
import { hideAdvanced } from '../e2e/instructor/steps.ts'
import { expectOk } from '../server/harness/classroom.ts'
import { leadWithoutMajority, startLargeClass } from '../server/harness/large-class.ts'
import type { TourContext } from './tour-context.ts'

const SIZES = [
  { width: 1366, height: 768 },
  { width: 1024, height: 600 },
  { width: 1920, height: 1080 },
]
const LAPTOPS = SIZES.slice(0, 2)

/** Tours the instructor view in a round of 40 students, with a partition, a violation and idle students. */
export async function tourLargeClass({ url, visit, capture }: TourContext): Promise<void> {
  const { code, secret, instructor, students } = await startLargeClass(url, [[], [1], [0, 3]])
  await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
  const page = await visit(`/instructor#${code}.${secret}`)
  await page.locator('.cluster-row', { hasText: '2 idle' }).waitFor()
  await expectOk(instructor.command({ kind: 'speed', speed: 1 }))
  await page.getByRole('button', { name: /^Partition/ }).click()
  await page.locator('.mini-partition').nth(4).waitFor()
  await leadWithoutMajority(students[1]![1]!)
  await page.locator('.cluster-row', { hasText: 'violation' }).click()
  await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
  await capture('large-class-round', page, true, SIZES)
  await page.getByRole('button', { name: 'More faults' }).click()
  await capture('large-class-more-faults', page, true, LAPTOPS)
  await page.keyboard.press('Escape')
  await openFault(page, 'latency')
  await capture('large-class-fault-settings', page, true, LAPTOPS)
  await page.keyboard.press('c')
  await capture('large-class-partition-sides', page, true, LAPTOPS)
  await page.keyboard.press('e')
  await page.locator('.eyes-screen .decision-card').waitFor()
  await capture('large-class-node-view', page, true, LAPTOPS)
  await page.keyboard.press('Escape')
  await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B', 'Nobody'] }))
  await page.getByText('have answered').waitFor()
  await capture('large-class-vote', page, true, LAPTOPS)
  await expectOk(instructor.command({ kind: 'dismiss' }))
  for (const section of ['faults', 'metrics', 'invariants', 'lesson', 'shortcuts'] as const) {
    await showSection(page, section)
    await capture(`large-class-advanced-${section}`, page, true, LAPTOPS)
  }
  await page.goto(`${url}/instructor?lang=es#${code}.${secret}`)
  await showSection(page, 'faults')
  await capture('large-class-spanish-advanced', page, true, LAPTOPS)
  await hideAdvanced(page)
  await page.locator('.more-faults-toggle').click()
  await capture('large-class-spanish-more-faults', page, true, LAPTOPS)
  await expectOk(instructor.command({ kind: 'end' }))
}
