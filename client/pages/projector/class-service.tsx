import type { ClassService, Streak } from '#shared/analysis/class-service.ts'
import { texts } from '#text/projector'
import { Emphasis } from '../../components/emphasis.tsx'
import { InvariantStatusIcon } from '../../components/index.ts'
import { ClientGlyph } from '../../components/stage/glyphs.tsx'
import './class-service.css'

const t = texts.service
const TICKETS_MAX = 100

/** Scales `count` out of `total` clients to tickets. The last ticket is filled only once the total is reached. */
export function scaleTickets(count: number, total: number) {
  const clientsEach = Math.max(1, Math.ceil(total / TICKETS_MAX))
  const all = Math.ceil(total / clientsEach)
  return { clientsEach, all, filled: count === total ? all : Math.floor(count / clientsEach) }
}

function Tickets({ count, total }: { count: number; total: number }) {
  const { clientsEach, all, filled } = scaleTickets(count, total)
  return (
    <div class="projector-tickets" aria-hidden="true">
      {Array.from({ length: all }, (_, index) => (
        <ClientGlyph key={index} hasGivenUp={index >= filled} />
      ))}
      <p>{clientsEach > 1 && t.ticket({ count: clientsEach })}</p>
    </div>
  )
}

/** Returns the large number and the line that explains it. A large class ends streaks too often to follow each. */
export function describeStreak({ length, record }: Streak, isLargeClass: boolean): { count: number; note: string } {
  if (record === 0) return { count: length, note: t.noRecord }
  if (length > record) return { count: length, note: t.newRecord({ record }) }
  if (isLargeClass) return { count: record, note: t.isRecord({ length }) }
  return { count: length, note: t.recordToBeat({ record }) }
}

interface ClassServiceProps {
  service: ClassService
  isLargeClass: boolean
}

/** Shows the streak of the whole class against its record or, in a round without a streak, the clients served. */
export function ClassServiceView({ service: { served, unserved, streak }, isLargeClass }: ClassServiceProps) {
  const { count, note } = streak === null ? { count: served, note: t.byClass } : describeStreak(streak, isLargeClass)
  return (
    <div class="projector-service">
      <p class="projector-service-headline" style={{ '--digits': String(count).length }}>
        <b>{count}</b> <strong>{streak === null ? t.clientsServed({ count }) : t.inARow({ count })}</strong>{' '}
        <span>
          <Emphasis text={note} />
        </span>
      </p>
      {streak === null ? (
        <Tickets count={served} total={served + unserved} />
      ) : (
        <Tickets count={streak.length} total={Math.max(streak.length, streak.record)} />
      )}
      <ul>
        {streak !== null && (
          <li>
            <Emphasis text={t.served({ count: served })} />
          </li>
        )}
        <li>
          <Emphasis text={t.unserved({ count: unserved })} />
        </li>
        {streak !== null && (
          <li class={streak.harmCount > 0 ? 'has-harm' : undefined}>
            {streak.harmCount > 0 && <InvariantStatusIcon state="broken" />}{' '}
            <Emphasis text={t.harms({ count: streak.harmCount })} />
          </li>
        )}
      </ul>
    </div>
  )
}
