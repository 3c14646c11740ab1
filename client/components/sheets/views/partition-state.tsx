import { formatClock } from '#shared/i18n/format.ts'
import type { PartitionText } from '#shared/lesson/sheets/partition-table/en.ts'
import type { Prefill, ReplicaState } from '#shared/lesson/sheets/partition-table/shape.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { Rift } from '../../stage/rift.tsx'
import { NotYours, SeeIt, useOwnNode } from '../parts/origin.tsx'

/** One state of the partition table: its time, the replicas on each side of the partition, and what had happened. */
export function GivenState({ state, t }: { state: ReplicaState; t: PartitionText }) {
  const node = useOwnNode()
  const own = state.isExample ? null : node
  const isNewest = (value: string | null): boolean => value !== null && value === state.newest
  const side = (copies: ReplicaState['far']) =>
    copies.map(copy => (
      <span
        key={copy.node}
        class="pt-copy"
        role="img"
        aria-label={t.replica(copy.node, copy.value) + (isNewest(copy.value) ? `, ${t.newest}` : '')}
      >
        <NodeGlyph letter={copy.node} own={copy.node === own} sizePx={58} />
        <span class={isNewest(copy.value) ? 'mono is-newest' : 'mono'}>{copy.value ?? '–'}</span>
      </span>
    ))
  return (
    <div class="pt-state">
      <div class="pt-picture">
        <p class="pt-when">
          <small class="mono">{formatClock(state.atMs, 'm:ss')}</small>
          <small>
            {t.valuesOf} <b class="mono">{state.key}</b>
          </small>
          <small>{`R ${state.readQuorum}, W ${state.writeQuorum}`}</small>
          {state.isExample ? node !== null && <NotYours /> : <SeeIt atMs={state.atMs} />}
        </p>
        <div class="pt-copies">
          {side(state.far)}
          {state.kind === 'healed' ? <span class="pt-seam" /> : <Rift heightPx={60} label={t.partition} />}
          {side(state.near)}
        </div>
      </div>
      <p class="pt-told">
        {t
          .describeState(state, own)
          .split('*')
          .map((part, at) => (at % 2 === 0 ? part : <b key={at}>{part}</b>))}
      </p>
    </div>
  )
}

/** Explains how to read the pictures, and why some rows of a student's worksheet are examples. */
export function Legend({ given: { states }, t }: { given: Prefill; t: PartitionText }) {
  const own = states.filter(({ isExample }) => !isExample).length
  return (
    <small class="pt-legend">
      {t.legend} {own > 0 && own < states.length && t.tooFew(own)}
    </small>
  )
}
