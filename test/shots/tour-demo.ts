import { answerClient, followTour, pressPartition, viewOf, waitForViolation } from '../e2e/demo/steps.ts'
import type { TourContext } from './tour-context.ts'

/** Follows the five steps of the demo class. */
export async function tourDemo({ capture, visit }: TourContext): Promise<void> {
  const page = await visit('/demo')
  await answerClient(page)
  await capture('demo-student', page)
  await followTour(page, 'Be the instructor')
  await pressPartition(page)
  await waitForViolation(page)
  await capture('demo-violation', page)
  await followTour(page, 'Show the debrief')
  await viewOf(page, 'projector').getByText('No node did').waitFor()
  await capture('demo-vote', page)
  await followTour(page, 'Show the answer')
  await followTour(page, 'Tell the story')
  await viewOf(page, 'projector').locator('.projector-story').waitFor()
  await capture('demo-story', page)
  await followTour(page, 'They play again')
  await viewOf(page, 'projector').locator('.result-arrow').first().waitFor({ state: 'attached' })
  await capture('demo-comparison', page)
}
