// Draws the lanes of a round as SVG. Whatever a press can choose has its id in `data-id`.

import { useId } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { FONT, MARK_HEIGHT, markWidth, PADDING } from '../../model/lanes/layout.ts'
import type { Box, LanesLayout, MarkGroup } from '../../model/lanes/layout.ts'
import { textWidth } from '../../model/sequence/geometry.ts'
import { VIOLATION_PATH } from '../stage/glyphs.tsx'
import './lanes.css'

/** From the middle of a line of text to its baseline. */
const BASELINE = FONT * 0.35

const CROSS_PATH = 'M-3.5-3.5l7 7m0-7l-7 7'
const GLYPH_PATHS = { mistake: CROSS_PATH, harm: CROSS_PATH, violation: VIOLATION_PATH, served: null, unserved: null }

const drawIntercept = ({ x, y }: Pick<Box, 'x' | 'y'>): string => `M${x} ${y}v4`

const rectOf = ({ x, y, width, height }: Box): Box => ({ x, y, width, height })

/** A group of marks around the origin. In the legend it has no count. */
function MarkShape({ kind, width, count }: Pick<MarkGroup, 'kind' | 'width'> & { count: number | null }) {
  const glyph = GLYPH_PATHS[kind]
  return (
    <>
      <rect x={-width / 2} y={-MARK_HEIGHT / 2} width={width} height={MARK_HEIGHT} rx={MARK_HEIGHT / 2} />
      {glyph !== null && <path d={glyph} transform={`translate(${(MARK_HEIGHT - width) / 2})`} />}
      {count !== null && (glyph === null || count > 1) && (
        <text x={glyph === null ? 0 : MARK_HEIGHT / 2 - 1} y={BASELINE}>
          {count}
        </text>
      )}
    </>
  )
}

function Legend({ legend }: Pick<LanesLayout, 'legend'>) {
  return legend.map(({ kind, x, y, text }) => (
    <g transform={`translate(${x + MARK_HEIGHT / 2} ${y})`}>
      {kind === 'hit' ? (
        <rect class="lanes-hit" x={-MARK_HEIGHT / 2} y={-1} width={MARK_HEIGHT} height={2.5} />
      ) : kind === 'intercepted' ? (
        <path class="lanes-intercept" d={[-4, 0, 4].map(x => drawIntercept({ x, y: -2 })).join('')} />
      ) : kind === 'third' || kind === 'full' ? (
        <g class={`lanes-shade is-${kind}`}>
          <rect x={-MARK_HEIGHT / 2} y={-FONT / 2} width={MARK_HEIGHT} height={FONT} />
        </g>
      ) : (
        <g class={`lanes-mark is-${kind}`}>
          <MarkShape kind={kind} width={markWidth(kind, 1)} count={null} />
        </g>
      )}
      <text class="lanes-note" x={MARK_HEIGHT / 2 + PADDING + 1} y={BASELINE}>
        {text}
      </text>
    </g>
  ))
}

/** The contents of an `svg` element of the class `lanes-drawing`. `ownNode` is the reader's, which is marked. */
export function LanesDrawing({ layout, ownNode }: { layout: LanesLayout; ownNode: NodeId | null }) {
  const { track, headings, bars, hits, intercepts, marks, ticks, legend } = layout
  const hatchId = useId()
  return (
    <g font-size={FONT}>
      <pattern id={hatchId} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect class="lanes-hit" width="1.5" height="6" />
      </pattern>
      {headings.map(({ y, text, node }) => (
        <text
          class={node === undefined ? 'lanes-note' : node === ownNode ? 'lanes-node is-own' : 'lanes-node'}
          data-node={node}
          y={y + BASELINE}
        >
          {text}
        </text>
      ))}
      {bars.map(({ kind, id, text, label, ...box }) => {
        const isHatched = kind === 'fault' || kind === 'down'
        return (
          <g class={`lanes-bar is-${kind}`} data-id={id}>
            <title>{text}</title>
            <rect {...rectOf(box)} fill={isHatched ? `url(#${hatchId})` : undefined} />
            {label !== null && isHatched && label.x < box.x + box.width && (
              <rect
                class="lanes-label-box"
                x={label.x - PADDING + 0.5}
                y={box.y + 0.5}
                width={textWidth(label.text, FONT) + PADDING}
                height={box.height - 1}
              />
            )}
            {label !== null && (
              <text x={label.x} y={box.y + box.height / 2 + BASELINE}>
                {label.text}
              </text>
            )}
          </g>
        )
      })}
      {hits.map(box => (
        <rect class="lanes-hit" {...box} />
      ))}
      <path class="lanes-intercept" d={intercepts.map(drawIntercept).join('')} />
      {marks.map(({ id, x, y, text, ...shape }) => (
        <g class={`lanes-mark is-${shape.kind}`} data-id={id || undefined} transform={`translate(${x} ${y})`}>
          <title>{text}</title>
          <MarkShape {...shape} />
        </g>
      ))}
      <path class="lanes-axis" d={`M${track.x} ${track.height}h${track.width}`} />
      {ticks.map(({ x, text }) => (
        <>
          <path class="lanes-axis" d={`M${x} ${track.height}v3`} />
          <text class="lanes-note lanes-tick" x={x} y={track.height + FONT + 2}>
            {text}
          </text>
        </>
      ))}
      <Legend legend={legend} />
    </g>
  )
}
