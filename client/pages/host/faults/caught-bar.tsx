import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { CaughtHow } from '#shared/sim/model/inputs.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { CAUGHT_MS } from '#shared/sim/model/limits.ts'
import { Button } from '../../../components/index.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { texts as all } from '../../../texts/cockpit.ts'
import { followTime } from '../state/session.ts'
import type { Session } from '../state/session.ts'

const texts = all.caught

/** One message in the instructor's hand. `fact`: its sending. */
export interface Caught {
  fact: FactOf<'sent'>
  copy: number
  atMs: SimMs
}

/**
 * Catches the copy that a packet of the stage shows; null when it was not to be had any more. `key`: the packet's, as
 * `messages-in-flight.ts` makes it.
 */
export async function catchPacket(session: Session, cluster: ClusterSeen, key: string): Promise<Caught | null> {
  const [n = '', copy = '0'] = key.split('/', 1)[0]?.split('.') ?? []
  const fact = cluster.fact(Number(n))
  if (fact?.kind !== 'sent') return null
  const atMs = cluster.clock.at(performance.now())
  const isHeld = await send(session, cluster, fact, Number(copy), 'hold')
  return isHeld ? { fact, copy: Number(copy), atMs } : null
}

/** The packet that arrives next, but not at once: for who catches by a key. */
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
  how: CaughtHow,
): Promise<boolean> => session.command({ kind: 'catch', cluster, message, copy, how })

/** What can be done with the message in hand: lose it, let it arrive now, or send it twice. Left alone, it goes on. */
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
    // The bar and none of its keys: Space pauses the round, and must not lose the message.
    place.current?.focus()
  }, [])
  const leftMs = caught.atMs + CAUGHT_MS - cluster.clock.at(performance.now())
  const isOver = leftMs <= 0
  useEffect(() => {
    if (isOver) onDone()
  }, [isOver])
  const does = async (how: Exclude<CaughtHow, 'hold'>): Promise<void> => {
    if (isSent) return
    setSent(true)
    const isDone = await send(session, cluster, caught.fact, caught.copy, how)
    // Of two copies the first leaves the hand at once.
    if (isDone && how === 'double') await send(session, cluster, caught.fact, caught.copy, 'hurry')
    if (isDone) session.say(texts.done[how])
    onDone()
  }
  const { body, node, to } = caught.fact
  const name = (
    session.scenario()?.messages as { readonly [kind: string]: { name: string } | undefined } | undefined
  )?.[body.kind]?.name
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
