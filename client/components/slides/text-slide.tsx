// A slide that the instructor wrote: fitted into the projector's 16:9 box, or as flowing text on a student's screen.

import { useEffect, useRef } from 'preact/hooks'
import type { TextSlide } from '#shared/classroom/lesson/slides.ts'
import { useFittedText } from '../hooks/use-fitted-text.ts'
import { useLoaded } from '../hooks/use-loaded.ts'
import { InstructorText } from './instructor-text.tsx'

/** Loads the Markdown libraries once a slide has text. */
const useRenderer = ({ markdown }: TextSlide) =>
  useLoaded(() => (markdown === '' ? undefined : import('./markdown.tsx')), [markdown === ''])

function Title({ title }: TextSlide) {
  return title === '' ? null : (
    <h2 dir="auto">
      <InstructorText text={title} />
    </h2>
  )
}

/** Fills a `SlideBox`, and shrinks the text until all of it fits. `onFit` receives the scale, which is at most 1. */
export function FittedTextSlide({ slide, onFit }: { slide: TextSlide; onFit?: (scale: number) => void }) {
  const renderer = useRenderer(slide)
  const box = useRef<HTMLDivElement>(null)
  const scale = useFittedText(box, [slide.title, slide.markdown])
  useEffect(() => onFit?.(scale), [scale])
  return (
    <div class="text-slide text-slide-fitted" ref={box}>
      <Title {...slide} />
      {renderer && <renderer.Markdown source={slide.markdown} />}
    </div>
  )
}

/** Keeps the reader's font size, and scrolls if it must. A fitted slide would be unreadable on a phone. */
export function FlowingTextSlide({ slide }: { slide: TextSlide }) {
  const renderer = useRenderer(slide)
  return (
    <article class="text-slide text-slide-flowing" data-theme="light" tabIndex={0}>
      <Title {...slide} />
      {renderer && <renderer.Markdown source={slide.markdown} />}
    </article>
  )
}
