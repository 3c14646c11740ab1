// The script of the page that `openStoryPage` opens. Its exports become the global `storyPage`.

import '#client/style/tokens.css'
import '#client/style/fonts.css'
import '#client/style/base.css'
import { render } from 'preact'
import type { ComponentProps } from 'preact'
import { StoryStepView } from '#client/components/sequence/story-step.tsx'

export { saveFigure } from '#client/components/sequence/save.ts'

/** Renders a step, and resolves when its figure has been measured and drawn. */
export async function show(props: ComponentProps<typeof StoryStepView>): Promise<void> {
  await Promise.all(Array.from(document.fonts, font => font.load()))
  render(<StoryStepView {...props} />, document.body)
  await new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve)))
}
