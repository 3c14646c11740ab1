import { packetPaths, variantPath } from '../../phaser/packet-paths.ts'
import { Icon, imageAriaProps } from '../icon.tsx'
import type { StageNode, StagePacket } from '../../phaser/scene.ts'
import { texts } from '#text/common'

export type PacketFamily = StagePacket['family']

export interface PacketGlyphProps {
  family: PacketFamily
  /** A value that the message carries, of one or two characters. */
  content?: string
  hollow?: boolean
  /** As in `PacketKind`. */
  variant?: number
  sizePx?: number
  label?: string
}

/** Returns the CSS colour of the text on a packet. */
export const packetTextColour = (family: PacketFamily, hollow: boolean): string =>
  `var(--${hollow ? family : family === 'ask' ? 'on-ask' : family === 'client' ? 'stage' : 'on-packet'})`

/** Draws a message. The shape shows its family, and a hollow shape a rejection. */
export function PacketGlyph({ family, content, hollow = false, variant = 0, sizePx = 24, label }: PacketGlyphProps) {
  const colour = `var(--${family})`
  return (
    <svg
      class="packet-glyph"
      width={sizePx * 1.5}
      height={sizePx * 1.5}
      viewBox="-.75 -.75 1.5 1.5"
      {...imageAriaProps(label)}
    >
      <path
        d={packetPaths[family]}
        fill={hollow ? 'none' : colour}
        stroke={hollow ? colour : 'var(--packet-edge)'}
        stroke-width={hollow ? 0.11 : 0.06}
      />
      {variant > 0 && <path d={variantPath(variant)} fill={hollow ? colour : 'var(--stage)'} />}
      <text
        x={family === 'answer' ? -0.06 : 0}
        y=".225"
        text-anchor="middle"
        font-size=".64"
        font-weight="800"
        fill={packetTextColour(family, hollow)}
      >
        {content}
      </text>
    </svg>
  )
}

/** Draws a client as a ticket. One that gave up has only a dashed outline. */
export function ClientGlyph({ hasGivenUp = false }: { hasGivenUp?: boolean }) {
  return (
    <svg class={hasGivenUp ? 'client-glyph has-given-up' : 'client-glyph'} viewBox="0 0 38 26" aria-hidden="true">
      <path d="M1 1h36v8a4 4 0 0 0 0 8v8H1v-8a4 4 0 0 0 0-8z" />
      <path d="M19 5a4 4 0 1 1 0 8a4 4 0 1 1 0-8M11 22c0-10 16-10 16 0z" />
    </svg>
  )
}

export interface NodeGlyphProps {
  glyph: string
  shape?: StageNode['shape']
  fill?: StageNode['fill']
  /** `silent`: nobody is connected to its seat. */
  state?: StageNode['state'] | 'suspected' | 'silent'
  isOwn?: boolean
  isLeader?: boolean
  badge?: string | null
  ring?: { fraction: number } | null
  sizePx?: number
  label?: string
}

/** Draws a node as SVG, for panels and tiles. `sizePx` is the width of the whole drawing. */
export function NodeGlyph(props: NodeGlyphProps) {
  const { glyph: char, shape = 'circle', fill = 'empty', state = 'ok', isOwn = false, sizePx = 64 } = props
  const dotted = state === 'silent' || state === 'idle'
  const colour = isOwn
    ? 'var(--accent-ink)'
    : state === 'crashed'
      ? 'var(--fault)'
      : state === 'suspected' || dotted
        ? 'var(--ink-3)'
        : 'var(--ink)'
  const fillColour = isOwn ? 'var(--accent)' : colour
  const dash = dotted ? '1 6' : state === 'suspected' ? '11 5' : undefined
  const small = sizePx < 32
  const textColour =
    fill === 'full' && state !== 'crashed'
      ? isOwn
        ? 'var(--on-accent)'
        : 'var(--stage)'
      : state === 'crashed'
        ? 'var(--ink)'
        : colour
  const outline = (attributes: Record<string, string | number | undefined>) =>
    shape === 'square' ? (
      <rect x="-25" y="-25" width="50" height="50" rx="6" {...attributes} />
    ) : (
      <circle r="28" {...attributes} />
    )
  return (
    <svg
      class="node-glyph"
      width={sizePx}
      height={sizePx}
      viewBox={small ? '-31 -31 62 62' : '-48 -54 96 102'}
      {...imageAriaProps(props.label)}
    >
      {state === 'crashed' ? (
        <>
          <path d="M-18 8L8-18M-13 16L16-13M-4 19L19-4" stroke="var(--fault)" stroke-width="2.4" />
          <path
            d="M4-28A28 28 0 0 1 26 11M19 22A28 28 0 0 1-23 16M-28 6A28 28 0 0 1-8-27"
            fill="none"
            stroke="var(--fault)"
            stroke-width="3"
          />
          <circle r="14" fill="var(--stage)" />
        </>
      ) : (
        <>
          {outline({ fill: fill === 'full' ? fillColour : 'var(--stage)' })}
          {fill === 'third' && (
            <path
              d={shape === 'square' ? 'M-25 12H25V25H-25z' : 'M-25.3 12H25.3A28 28 0 0 1-25.3 12z'}
              fill={fillColour}
            />
          )}
          {isOwn && outline({ fill: 'none', stroke: 'var(--packet-edge)', 'stroke-width': 6 })}
          {outline({
            fill: 'none',
            stroke: fillColour,
            'stroke-width': small ? 5 : 3,
            'stroke-dasharray': dash,
            'stroke-linecap': dotted ? 'round' : undefined,
          })}
        </>
      )}
      <text
        y={fill === 'third' ? 5 : 10}
        text-anchor="middle"
        font-size={fill === 'third' ? 24 : small ? 32 : 28}
        font-weight="800"
        fill={textColour}
      >
        {char}
      </text>
      {props.isLeader && !small && state !== 'crashed' && (
        <path d="M0-28V-48L17-42L0-36" fill={fillColour} stroke={fillColour} stroke-width="2" />
      )}
      {state === 'paused' && (
        <g transform={small ? 'scale(1.4)' : 'translate(22 -22)'}>
          <circle r="12" fill="var(--fault)" />
          <path d="M-4-5V5M4-5V5" stroke="var(--on-fault)" stroke-width="4" />
        </g>
      )}
      {state === 'suspected' && (
        <g transform="translate(22 -20)">
          <circle r="11" fill="var(--ink-2)" />
          <text y="6" text-anchor="middle" font-size="16" font-weight="800" fill="var(--ground)">
            ?
          </text>
        </g>
      )}
      {props.ring && (
        <circle
          r="36"
          fill="none"
          stroke={isOwn ? 'var(--accent)' : 'var(--ink-2)'}
          stroke-width="4"
          pathLength={1}
          stroke-dasharray={`${props.ring.fraction} 1`}
          transform="rotate(-90)"
        />
      )}
      {props.badge && !small && (
        <g transform="translate(0 30)">
          <rect x="-16" y="-9" width="32" height="18" fill="var(--ground)" stroke="var(--edge)" />
          <text class="mono" y="5" text-anchor="middle" font-size="14" font-weight="700" fill="var(--ink)">
            {props.badge}
          </text>
        </g>
      )}
    </svg>
  )
}

export interface MiniTopologyProps {
  nodes: readonly Pick<StageNode, 'id' | 'shape' | 'fill' | 'isLeader' | 'state'>[]
  /** The number of nodes to the left of the partition mark. Null if there is no partition. */
  partitionIndex?: number | null
}

/** A row of small nodes for a cluster's tile. */
export function MiniTopology({ nodes, partitionIndex = null }: MiniTopologyProps) {
  return (
    <span class="mini-topology">
      {nodes.map((node, index) => (
        <>
          <NodeGlyph
            glyph={node.id}
            shape={node.shape}
            fill={node.fill}
            state={node.state}
            sizePx={22}
            label={[
              node.id,
              ...(node.state === 'ok' ? [] : [texts.stage.states[node.state]]),
              ...(node.isLeader ? [texts.stage.leads] : []),
            ].join(', ')}
          />
          {partitionIndex === index + 1 && (
            <span class="mini-partition">
              <Icon name="cut" sizePx={22} label={texts.stage.cut} />
            </span>
          )}
        </>
      ))}
    </span>
  )
}

/** The cracked ring that marks a violation, 16 units wide, around the origin. */
export const VIOLATION_PATH = 'M-1-7A7 7 0 0 0-3 6L-1 2L-4 0L0-3zM3-6.5A7 7 0 0 1 2 7L3 3L0 1L4-2z'

export function ViolationGlyph() {
  return (
    <svg width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
      <path d={VIOLATION_PATH} fill="none" stroke="var(--fault)" stroke-width="2" />
    </svg>
  )
}
