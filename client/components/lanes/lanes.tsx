// A round at a glance: one lane per node, as a picture and as text.

import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts } from '#text/lanes'
import { FONT, layOutLanes } from '../../model/lanes/layout.ts'
import type { LanesLayout, LayoutOptions } from '../../model/lanes/layout.ts'
import type { Mark, Overview, Span } from '../../model/lanes/overview.ts'
import { useSize } from '../hooks/use-size.ts'
import { LanesDrawing } from './drawing.tsx'

interface LanesProps extends Omit<LayoutOptions, 'width'> {
  /** It is laid out again whenever it is a new object. */
  overview: Overview
  /** The reader's node, which is marked. */
  ownNode?: NodeId | null | undefined
  /** Shows the text form too. Screen readers always have it. */
  showsText?: boolean | undefined
  /** Puts controls over the drawing. Without it, the drawing is a still picture. */
  renderTrack?: (layout: LanesLayout, drawing: ComponentChildren) => ComponentChildren
}

const describeSpans = (spans: readonly Span[]): string => spans.map(span => texts.span(span)).join(' ')

const describeMarks = (marks: readonly Mark[]): string => marks.map(mark => texts.mark({ ...mark, more: 0 })).join('; ')

/** Returns a heading and sentences for each row of the drawing. */
function describeRows({ overview, onlyNode, names }: LanesProps): [heading: string, text: string][] {
  const { faults, lanes, violations, requests } = overview
  const served = requests.filter(({ isServed }) => isServed).length
  const rows: [string, string][] = [
    [texts.faults, describeSpans(faults)],
    ...lanes
      .filter(({ node }) => (onlyNode ?? node) === node)
      .map(({ node, states, mistakes, interceptedMs }): [string, string] => [
        `${texts.node({ node })} ${names?.[node] ?? ''}`.trim(),
        [
          describeSpans(states),
          ...(interceptedMs.length > 0 ? [texts.intercepted({ count: interceptedMs.length })] : []),
          ...(mistakes.length > 0 ? [texts.mistakes, describeMarks(mistakes)] : []),
        ].join(' '),
      ]),
    [texts.violations, describeMarks(violations)],
    [texts.clients, requests.length === 0 ? '' : texts.requests({ served, count: requests.length })],
  ]
  return rows.filter(([, text]) => text !== '')
}

/** Takes the width of its container, and the size of its text from the CSS font size. */
export function Lanes(props: LanesProps) {
  const { overview, onlyNode, names, ownNode = null, showsText = false, renderTrack } = props
  const frame = useRef<HTMLDivElement>(null)
  const { width: widthPx } = useSize(frame)
  const namesKey = JSON.stringify(names)
  const layout = useMemo(() => {
    if (frame.current === null || widthPx === 0) return null
    const fontPx = Number.parseFloat(getComputedStyle(frame.current).fontSize) || FONT
    return layOutLanes(overview, { width: (widthPx * FONT) / fontPx, onlyNode, names })
  }, [overview, widthPx, onlyNode, namesKey])
  // Preact skips an element that it has already rendered, so a moving cursor redraws neither of these.
  const drawing = useMemo(
    () =>
      layout && (
        <svg class="lanes-drawing" viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden="true">
          <LanesDrawing layout={layout} ownNode={ownNode} />
        </svg>
      ),
    [layout, ownNode],
  )
  const textForm = useMemo(
    () => (
      <ul class={showsText ? 'lanes-text' : 'sr-only'} tabIndex={showsText ? 0 : undefined} aria-label={texts.label}>
        {describeRows(props).map(([heading, text]) => (
          <li>
            <b>{heading}:</b> {text}
          </li>
        ))}
      </ul>
    ),
    [overview, onlyNode, namesKey, showsText],
  )
  return (
    <div class="lanes" ref={frame} data-text={showsText || undefined}>
      {textForm}
      {layout !== null && (renderTrack?.(layout, drawing) ?? drawing)}
    </div>
  )
}
