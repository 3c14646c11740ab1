import { useLayoutEffect, useRef } from 'preact/hooks'
import { texts } from '#text/stage-targets'
import type { StageFault, StagePacket, StageScene } from '../../phaser/scene.ts'
import { PacketGlyph } from './glyphs.tsx'

/** While such a fault runs, the legend explains the cross even between two losses. */
const LOSSY_MARKS: readonly StageFault['mark'][] = ['partition', 'loss', 'down']

interface LegendProps {
  scene: Pick<StageScene, 'packetKinds' | 'packets' | 'faults'>
  /** The messages under the pointer. */
  pointed: readonly StagePacket[]
}

/** Names the kinds of message in a strip below the picture, or the message under the pointer. */
export function Legend({ scene: { packetKinds, packets, faults }, pointed }: LegendProps) {
  const [first] = pointed
  const isPointing = first !== undefined && packets.includes(first)
  const strip = useRef<HTMLDivElement>(null)
  const widthPx = useRef(0)
  // A strip that has needed another line keeps it. Otherwise the nodes would move whenever a kind comes or goes.
  useLayoutEffect(() => {
    const element = strip.current
    if (!element) return
    if (element.clientWidth !== widthPx.current) element.style.minHeight = ''
    widthPx.current = element.clientWidth
    element.style.minHeight = `${element.offsetHeight}px`
  })
  return (
    <div class="stage-legend" aria-hidden="true" ref={strip}>
      {packetKinds.map(({ label, ...look }) => (
        <span key={`${label} ${look.hollow}`}>
          <PacketGlyph {...look} />
          {label}
        </span>
      ))}
      {packets.some(({ heldAt, fate }) => heldAt !== undefined && fate !== 'lost') && (
        <span>
          <i class="stage-held" />
          {texts.held}
        </span>
      )}
      {(faults.some(({ mark }) => LOSSY_MARKS.includes(mark)) || packets.some(({ fate }) => fate === 'lost')) && (
        <span>
          <i class="stage-lost">×</i>
          {texts.lost}
        </span>
      )}
      {isPointing && (
        <p class="stage-pointed">
          {texts.message(first)}
          {pointed.length > 1 && ` ${texts.andMore({ count: pointed.length - 1 })}`}
        </p>
      )}
    </div>
  )
}
