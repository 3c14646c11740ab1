import { Lamp, MiniTopology, NodeGlyph, PacketGlyph } from '../../components/index.ts'
import type { NodeGlyphProps } from '../../components/index.ts'

const nodes: readonly (NodeGlyphProps & { name: string })[] = [
  { name: 'follower', letter: 'C', tab: 'T2' },
  { name: 'candidate', letter: 'C', fill: 'third', tab: 'T3' },
  { name: 'leader', letter: 'C', fill: 'full', pennant: true, tab: 'T3' },
  { name: 'you', letter: 'C', own: true, ring: { fraction: 0.66 } },
  { name: 'bot', letter: 'C', shape: 'square', tab: 'T2' },
  { name: 'paused', letter: 'C', state: 'paused', tab: 'T3' },
  { name: 'crashed', letter: 'C', state: 'crashed', tab: 'T3' },
  { name: 'selected', letter: 'C', selected: true },
  { name: 'heard', letter: 'C', ring: { fraction: 0.7 } },
  { name: 'suspected', letter: 'C', state: 'suspected' },
  { name: 'never heard', letter: 'C', state: 'silent' },
  { name: 'you lead', letter: 'C', own: true, fill: 'full', pennant: true, tab: 'T3' },
]

const packets = [
  { name: 'beat', family: 'beat', letter: 'H' },
  { name: 'ask', family: 'ask', letter: 'R' },
  { name: 'answer, yes', family: 'answer', letter: 'Y' },
  { name: 'answer, no', family: 'answer', letter: 'N', hollow: true },
  { name: 'order', family: 'order', letter: 'S' },
  { name: 'customer', family: 'customer', letter: 'P' },
  { name: 'old', family: 'beat', letter: 'H', dim: true },
] as const

/** Samples of node, packet and invariant status symbols. */
export function Symbols() {
  return (
    <section>
      <h3>Node</h3>
      <div class="guide-grid" data-part="nodes">
        {nodes.map(({ name, ...node }) => (
          <figure>
            <NodeGlyph {...node} sizePx={72} label={name} />
            <figcaption>{name}</figcaption>
          </figure>
        ))}
      </div>
      <h3>Packet</h3>
      <div class="guide-grid" data-part="packets">
        {packets.map(({ name, ...packet }) => (
          <figure>
            <PacketGlyph {...packet} label={name} />
            <figcaption>{name}</figcaption>
          </figure>
        ))}
      </div>
      <div data-part="judge">
        <MiniTopology
          cutAfter={2}
          nodes={[
            { id: 'A', shape: 'circle', fill: 'full', pennant: true, state: 'ok' },
            { id: 'B', shape: 'square', fill: 'empty', pennant: false, state: 'ok' },
            { id: 'C', shape: 'circle', fill: 'empty', pennant: false, state: 'paused' },
            { id: 'D', shape: 'circle', fill: 'third', pennant: false, state: 'ok' },
            { id: 'E', shape: 'circle', fill: 'empty', pennant: false, state: 'crashed' },
          ]}
        />
        <h3>Lamps</h3>
        <Lamp state="kept" invariant="one-vote" note="kept 5 times" />
        <Lamp state="untried" invariant="steps-down" note="not tried" />
        <Lamp state="broken" invariant="no-stale-serve" note="broken once" />
        <Lamp state="due" invariant="leader-returns" note="due in 0:30" />
      </div>
    </section>
  )
}
