import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { messageName } from '#shared/describe/facts.ts'
import type { InterceptMode } from '#shared/sim/model/inputs.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { INTERCEPT_DELAY_MS } from '#shared/sim/model/limits.ts'
import { Announcer } from '../../../components/announcer.tsx'
import { Button } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as all } from '#text/instructor-view'
import { subscribeToTicks } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'

const texts = all.caught

/** A message that the instructor is holding in flight. `fact` is the log entry that recorded its sending. */
export interface InterceptedMessage {
  fact: FactOf<'sent'>
  duplicateIndex: number
  atMs: SimMs
}

/**
 * Holds the message that a packet on the stage represents. `key` is the packet's key. Resolves to null if the message
 * can no longer be held.
 */
export async function interceptPacket(
  session: InstructorSession,
  cluster: ObservedCluster,
  key: string,
): Promise<InterceptedMessage | null> {
  const [n = '', duplicateIndex = '0'] = key.split('/', 1)[0]?.split('.') ?? []
  const fact = cluster.fact(Number(n))
  if (fact?.kind !== 'sent') return null
  const atMs = cluster.clock.at(performance.now())
  const isHeld = await sendIntercept(session, cluster, fact, Number(duplicateIndex), 'hold')
  return isHeld ? { fact, duplicateIndex: Number(duplicateIndex), atMs } : null
}

/** Returns the key of the next packet that will be delivered more than 500 ms from now, for the keyboard shortcut. */
export function findNextPacketKey(cluster: ObservedCluster): string | null {
  const nowMs = cluster.clock.at(performance.now())
  const soonest = cluster.observer
    .packetsBetween(nowMs, nowMs)
    .filter(({ fate, heldAt, arriveMs }) => fate === 'delivered' && heldAt === undefined && arriveMs > nowMs + 500)
    .toSorted((a, b) => a.arriveMs - b.arriveMs)[0]
  return soonest?.key ?? null
}

const sendIntercept = (
  session: InstructorSession,
  { cluster }: ObservedCluster,
  { message }: FactOf<'sent'>,
  duplicateIndex: number,
  action: InterceptMode,
): Promise<boolean> => session.command({ kind: 'catch', cluster, message, duplicateIndex, how: action })

/**
 * Offers to drop, deliver or duplicate the intercepted message. If the instructor does nothing, the message continues
 * when the hold expires.
 */
export function InterceptBar({
  session,
  cluster,
  intercepted,
  onDone,
}: {
  session: InstructorSession
  cluster: ObservedCluster
  intercepted: InterceptedMessage
  onDone: () => void
}) {
  subscribeToTicks(session)
  const barRef = useRef<HTMLDivElement>(null)
  const [isSent, setSent] = useState(false)
  useLayoutEffect(() => {
    // Focus the bar and not a button: Space must pause the round, not drop the message.
    barRef.current?.focus()
  }, [])
  const remainingMs = intercepted.atMs + INTERCEPT_DELAY_MS - cluster.clock.at(performance.now())
  const hasExpired = remainingMs <= 0
  useEffect(() => {
    if (hasExpired) onDone()
  }, [hasExpired])
  const perform = async (action: Exclude<InterceptMode, 'hold'>): Promise<void> => {
    if (isSent) return
    setSent(true)
    const isDone = await sendIntercept(session, cluster, intercepted.fact, intercepted.duplicateIndex, action)
    // After duplicating, deliver the original immediately.
    if (isDone && action === 'double')
      await sendIntercept(session, cluster, intercepted.fact, intercepted.duplicateIndex, 'hurry')
    if (isDone) session.showNotice(texts.done[action])
    onDone()
  }
  const { body, node, to } = intercepted.fact
  const statusText = texts.inHand({
    message: messageName(session.mission(), body),
    from: node,
    to,
    seconds: Math.ceil(Math.max(0, remainingMs) / 1_000),
  })
  return (
    <div class="cut-bar caught-bar" ref={barRef} tabIndex={-1} role="group" aria-label={texts.label}>
      <p>{statusText}</p>
      <Announcer text={statusText} />
      <div class="cut-side">
        <Button icon="cross" onClick={() => void perform('lose')}>
          {texts.lose}
        </Button>
        <Button icon="step" onClick={() => void perform('hurry')}>
          {texts.hurry}
        </Button>
        <Button icon="duplicate" onClick={() => void perform('double')}>
          {texts.double}
        </Button>
        <Button kind="quiet" onClick={onDone}>
          {texts.hold}
        </Button>
      </div>
    </div>
  )
}
