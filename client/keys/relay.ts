// Passes key presses from the projector view to an instructor view in the same browser, which sends the commands with
// its own key. A class may be open in several tabs, so a press is offered to all and granted to the first claim.

import { openTabChannel } from '../navigation/tab-channel.ts'

/** The actions whose effect shows on the projector. */
export const RELAYED_ACTIONS = ['next', 'back', 'blank', 'shorten', 'askCard', 'extend', 'project', 'step'] as const

interface Press {
  id: number
  action: (typeof RELAYED_ACTIONS)[number]
  key: string
}

type RelayMessage = { kind: 'offer'; press: Press } | { kind: 'claim' | 'grant'; press: Press; tabId: number }

/** A press that no tab has claimed by then is dropped, so that a tab that wakes up later does not act on it. */
const CLAIM_TIMEOUT_MS = 2_000

/** Offers a press to the instructor views of a class, and resolves to whether one took it. */
export function relayPress(code: string, action: Press['action'], key: string): Promise<boolean> {
  const press = { id: Math.random(), action, key }
  return new Promise(resolve => {
    const timer = setTimeout(() => finish(false), CLAIM_TIMEOUT_MS)
    const channel = openTabChannel<RelayMessage>(`keys-${code}`, message => {
      if (message.kind !== 'claim' || message.press.id !== press.id) return
      channel?.post({ ...message, kind: 'grant' })
      finish(true)
    })
    function finish(isTaken: boolean): void {
      clearTimeout(timer)
      channel?.close()
      resolve(isTaken)
    }
    channel?.post({ kind: 'offer', press })
  })
}

/** Takes the relayed presses of a class whenever this tab has a next step. Returns a function that stops this. */
export function acceptRelayedPresses(
  code: string,
  handlerOf: (action: Press['action']) => ((key: string) => void) | undefined,
): () => void {
  const tabId = Math.random()
  const channel = openTabChannel<RelayMessage>(`keys-${code}`, message => {
    const { press } = message
    if (message.kind === 'offer' && handlerOf('next') !== undefined) channel?.post({ kind: 'claim', press, tabId })
    if (message.kind === 'grant' && message.tabId === tabId) handlerOf(press.action)?.(press.key)
  })
  return () => channel?.close()
}
