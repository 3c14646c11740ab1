import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { InterceptMode } from '#shared/sim/model/inputs.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { INTERCEPT_DELAY_MS } from '#shared/sim/model/limits.ts'
import { Button } from '../../../components/index.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { texts as all } from '../../../texts/cockpit.ts'
import { followTime } from '../state/session.ts'
import type { Session } from '../state/session.ts'

const texts = all.caught

/** A message that the instructor is holding in flight. `fact` is its `sent` fact. */
export interface Caught {
  fact: FactOf<'sent'>
  copy: number
  atMs: SimMs
}

/**
 * Holds the message that a packet on the stage represents. `key` is the packet's key. Resolves to null if the message
 * can no longer be held.
 */
export async function catchPacket(session: Session, cluster: ClusterSeen, key: string): Promise<Caught | null> {
  const [n = '', copy = '0'] = key.split('/', 1)[0]?.split('.') ?? []
  const fact = cluster.fact(Number(n))
  if (fact?.kind !== 'sent') return null
  const atMs = cluster.clock.at(performance.now())
  const isHeld = await send(session, cluster, fact, Number(copy), 'hold')
  return isHeld ? { fact, copy: Number(copy), atMs } : null
}

/** Returns the key of the next packet that will be delivered more than 500 ms from now, for the keyboard shortcut. */
export function nextPacket(cluster: ClusterSeen): string | null {
  const nowMs = cluster.clock.at(performance.now())
  const soonest = cluster.above
    .packetsBetween(nowMs, nowMs)
    .filter(({ fate, waits, arriveMs }) => fate === 'delivered' && waits === undefined && arriveMs > nowMs + 500)
    .toSorted((a, b) => a.arriveMs - b.arriveMs)[0]
  return soonest?.key ?? null
}

const send = (
  session: Session,
  { cluster }: ClusterSeen,
  { message }: FactOf<'sent'>,
  copy: number,
  how: InterceptMode,
): Promise<boolean> => session.command({ kind: 'catch', cluster, message, duplicateIndex: copy, how })

/**
 * Offers to drop, deliver or duplicate the intercepted message. If the instructor does nothing, the message continues
 * when the hold expires.
 */
export function CaughtBar({
  session,
  cluster,
  caught,
  onDone,
}: {
  session: Session
  cluster: ClusterSeen
  caught: Caught
  onDone: () => void
}) {
  followTime(session)
  const place = useRef<HTMLDivElement>(null)
  const [isSent, setSent] = useState(false)
  useLayoutEffect(() => {
    // Focus the bar and not a button: Space must pause the round, not drop the message.
    place.current?.focus()
  }, [])
  const leftMs = caught.atMs + INTERCEPT_DELAY_MS - cluster.clock.at(performance.now())
  const isOver = leftMs <= 0
  useEffect(() => {
    if (isOver) onDone()
  }, [isOver])
  const does = async (how: Exclude<InterceptMode, 'hold'>): Promise<void> => {
    if (isSent) return
    setSent(true)
    const isDone = await send(session, cluster, caught.fact, caught.copy, how)
    // After duplicating, deliver the original immediately.
    if (isDone && how === 'double') await send(session, cluster, caught.fact, caught.copy, 'hurry')
    if (isDone) session.showNotice(texts.done[how])
    onDone()
  }
  const { body, node, to } = caught.fact
  const name = (session.mission()?.messages as { readonly [kind: string]: { name: string } | undefined } | undefined)?.[
    body.kind
  ]?.name
  return (
    <div class="cut-bar caught-bar" ref={place} tabIndex={-1} role="group" aria-label={texts.label}>
      <p role="status">{texts.inHand(name ?? body.kind, node, to, Math.ceil(Math.max(0, leftMs) / 1_000))}</p>
      <div class="cut-side">
        <Button icon="cross" onClick={() => void does('lose')}>
          {texts.lose}
        </Button>
        <Button icon="step" onClick={() => void does('hurry')}>
          {texts.hurry}
        </Button>
        <Button icon="duplicate" onClick={() => void does('double')}>
          {texts.double}
        </Button>
        <Button kind="quiet" onClick={onDone}>
          {texts.hold}
        </Button>
      </div>
    </div>
  )
}
