import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { clamp } from '#shared/util/arithmetic.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { DiagramView } from '#shared/sim/model/view/sequence.ts'
import { texts } from '#text/sequence'
import { readKey } from '../../model/read-key.ts'
import { cursorAt, layoutOverview, layoutSequence } from '../../model/sequence/layout.ts'
import type { SequenceLayout } from '../../model/sequence/layout.ts'
import { describeDiagram, formatInstant } from '../../model/sequence/text-form.ts'
import type { DiagramSentence } from '../../model/sequence/text-form.ts'
import { useSize } from '../hooks/use-size.ts'
import { SequenceDrawing } from './drawing.tsx'
import './figure.css'

export interface SequenceFigureProps {
  /** Its diagram is laid out again whenever it is a new object. */
  view: DiagramView
  /** The viewer's node, which is marked. */
  ownNode?: NodeId | null | undefined
  /** Shows the text form in place of the picture. Screen readers always have it. */
  showsText?: boolean | undefined
  /** Fits a diagram to scale into the container, however small that is. */
  isOverview?: boolean
  /** Set if the diagram was made to fit the container, so that it does not scroll on a phone. */
  isCompact?: boolean
  /** The number of messages of a diagram to scale before any edit. On a phone it sets the width. */
  messageCount?: number
  /** Returns controls that lie over the picture. Their CSS pixels are the layout's units times its scale. */
  renderControls?: ((layout: SequenceLayout) => ComponentChildren) | undefined
}

function Sentence({ diagram, atMs, text }: DiagramSentence & Pick<DiagramView, 'diagram'>) {
  return (
    <>
      <b>{formatInstant(diagram, atMs)}</b> {text}
    </>
  )
}

/** The space that scrolling leaves beside the item that it must show, in the layout's units. */
const FOCUS_MARGIN = 12

/**
 * Scrolls to the emphasized item that is painted last, and shows as much of the other emphasized items as fits beside
 * it. Without any, it scrolls to the end of what is uncovered.
 */
function scrollToFocus(scroller: HTMLElement, layout: SequenceLayout, { untilMs }: DiagramView): void {
  const boxes = Array.from(scroller.querySelectorAll<SVGGraphicsElement>('.is-focus'), item => item.getBBox())
  const last = boxes.at(-1) ?? { x: cursorAt(layout, untilMs), y: 0, width: 0 }
  const edges = [last, ...boxes].flatMap(({ x, width }) => [x, x + width])
  const visibleWidth = scroller.clientWidth / layout.scale - layout.left
  const slack = Math.max(0, (visibleWidth - last.width) / 2 - FOCUS_MARGIN)
  const lastCenter = last.x + last.width / 2
  const center = clamp((Math.min(...edges) + Math.max(...edges)) / 2, lastCenter - slack, lastCenter + slack)
  scroller.scrollTo({
    left: (center - visibleWidth / 2 - layout.left) * layout.scale,
    top: last.y * layout.scale - scroller.clientHeight / 2,
  })
}

/** Marks the labels of which scrolling has left only a part in view, so that the style sheet hides them. */
function markCroppedLabels(scroller: HTMLElement): void {
  const edges = [
    scroller.querySelector('.seq-gutter > rect')?.getBoundingClientRect().right ?? 0,
    scroller.getBoundingClientRect().right,
  ]
  const labels = Array.from(scroller.querySelectorAll('.seq-label, .seq-pinned'), label => {
    const boxes = Array.from(label.querySelectorAll('text'), text => text.getBoundingClientRect())
    const isCropped = edges.some(x => boxes.some(({ left }) => left < x) && boxes.some(({ right }) => right > x))
    return { label, isCropped }
  })
  for (const { label, isCropped } of labels) label.toggleAttribute('data-cropped', isCropped)
}

/**
 * Renders a sequence diagram that fills its container, and scrolls if that is too small. It is one tab stop, in which
 * Up, Down, Home and End move through the items. All other keys are left to the page.
 */
export function SequenceFigure(props: SequenceFigureProps) {
  const frame = useRef<HTMLDivElement>(null)
  return (
    <div class="sequence-figure" ref={frame}>
      <SequenceFigureContent {...props} {...useSize(frame)} />
    </div>
  )
}

/** The children of a `.sequence-figure` whose size the caller has measured, in CSS pixels. */
export function SequenceFigureContent({
  view,
  width,
  height,
  ownNode = null,
  showsText = false,
  isOverview = false,
  isCompact = false,
  messageCount,
  renderControls,
}: SequenceFigureProps & { width: number; height: number }) {
  const scroller = useRef<HTMLDivElement>(null)
  const { diagram, untilMs } = view
  const layout = useMemo(
    () =>
      width === 0
        ? null
        : (isOverview ? layoutOverview : layoutSequence)(diagram, { width, height, messageCount, isCompact }),
    [diagram, width, height, isOverview, isCompact, messageCount],
  )
  const sentences = describeDiagram(view)
  const [selection, setSelection] = useState(-1)
  const selected = sentences[selection]
  const focus = selected === undefined ? view.focus : [selected.id]

  useLayoutEffect(() => setSelection(-1), [diagram, untilMs, view.focus.join()])
  useLayoutEffect(() => {
    // An edit must not scroll the figure away from the pointer.
    if (renderControls !== undefined && focus.length === 0) return
    if (scroller.current !== null && layout !== null) scrollToFocus(scroller.current, layout, view)
  }, [layout, untilMs, focus.join(), showsText])

  const followScroll = (): void => {
    if (scroller.current === null || layout === null) return
    scroller.current.style.setProperty('--scrolled', `${scroller.current.scrollLeft / layout.scale}px`)
    // A label with a control over it must stay visible.
    if (renderControls === undefined) markCroppedLabels(scroller.current)
  }
  useLayoutEffect(followScroll, [layout, untilMs, focus.join(), showsText])

  const onKeyDown = (event: KeyboardEvent): void => {
    const last = sentences.length - 1
    const targets: Record<string, number> = {
      ArrowDown: selection + 1,
      ArrowUp: selection < 0 ? last : selection - 1,
      Home: 0,
      End: last,
    }
    const target = targets[readKey(event)]
    if (target === undefined || event.target !== event.currentTarget || event.ctrlKey || event.altKey || event.metaKey)
      return
    event.preventDefault()
    event.stopPropagation()
    setSelection(clamp(target, 0, last))
  }

  return (
    <>
      <div
        class="seq-scroller"
        ref={scroller}
        hidden={showsText}
        role="group"
        tabIndex={0}
        aria-label={texts.instructions}
        onKeyDown={onKeyDown}
        onBlur={() => setSelection(-1)}
        onScroll={followScroll}
      >
        {layout && (
          <div class="seq-canvas">
            <SequenceDrawing layout={layout} view={{ ...view, focus }} ownNode={ownNode} />
            {renderControls?.(layout)}
          </div>
        )}
      </div>
      <p class="seq-caption" aria-live="polite" aria-atomic="true" data-hint={texts.instructions}>
        {selected && <Sentence diagram={diagram} {...selected} />}
      </p>
      <ol
        class={showsText ? 'seq-sentences' : 'sr-only'}
        tabIndex={showsText ? 0 : undefined}
        aria-label={texts.textForm}
      >
        {sentences.map(sentence => (
          <li>
            <Sentence diagram={diagram} {...sentence} />
          </li>
        ))}
      </ol>
    </>
  )
}
