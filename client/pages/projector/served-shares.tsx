import type { ComponentChildren } from 'preact'
import { formatVerdict } from '#shared/describe/results.ts'
import type { ProjectorCluster } from '#shared/wire/messages.ts'
import { percentServed, sumAvailability } from '#shared/sim/model/availability.ts'
import { isSafe } from '#shared/sim/model/results.ts'
import { texts } from '#text/projector'
import { isLargeClass } from './layout.ts'

const COLUMNS_MAX = 4

interface Share {
  name: string
  /** Null until a request counts. */
  percent: number | null
  note?: ComponentChildren
}

const percentOf = (availability: ProjectorCluster['availability']): number | null =>
  availability && percentServed(availability)

function sumUp(clusters: readonly ProjectorCluster[]): Share[] {
  const percents = clusters.flatMap(({ availability }) => percentOf(availability) ?? []).toSorted((a, b) => a - b)
  const results = clusters.flatMap(({ result }) => result ?? [])
  const safe = results.filter(isSafe)
  return [
    {
      name: texts.shares.overall,
      percent: percentServed(sumAvailability(clusters.flatMap(({ availability }) => availability ?? []))),
      note: results.length > 0 && texts.shares.safe({ count: safe.length, total: results.length }),
    },
    { name: texts.shares.highest, percent: percents.at(-1) ?? null },
    { name: texts.shares.lowest, percent: percents[0] ?? null },
  ]
}

/** Shows the share of clients that each cluster has served or, for a large class, the total and the extremes. */
export function ServedShares({ clusters }: { clusters: readonly ProjectorCluster[] }) {
  const shares: Share[] = isLargeClass(clusters)
    ? sumUp(clusters)
    : clusters.map(({ name, availability, result }) => ({
        name,
        percent: percentOf(availability),
        note: result !== null && formatVerdict(result),
      }))
  const rows = Math.max(1, Math.ceil(shares.length / COLUMNS_MAX))
  return (
    <ul class="projector-shares" style={{ '--rows': rows, '--columns': Math.max(1, Math.ceil(shares.length / rows)) }}>
      {shares.map(({ name, percent, note }) => (
        <li key={name}>
          <h2>{name}</h2>
          <b>{percent === null ? '–' : texts.percent({ percent })}</b>
          <i style={{ '--share': `${percent ?? 0}%` }} />
          {Boolean(note) && <p>{note}</p>}
        </li>
      ))}
    </ul>
  )
}
