/**
 * Tells a student's worksheet tabs what is happening in class. The tab in which the student plays publishes the status
 * over a `BroadcastChannel`.
 */

import { openTabChannel } from './tab-channel.ts'

export interface ClassStatus {
  /** What needs the student's attention now, if anything. */
  attention: 'question' | 'round' | null
  /** The worksheet that the class is being shown, if any. */
  sheet: string | null
  /** Their deadline, as Unix time on the server's clock. Null if they have none. */
  deadlineMs: number | null
}

/** `ask` announces a new subscriber. Null means that the class's tab has closed. */
type ChannelMessage = ClassStatus | null | 'ask'

/** Creates the publisher for the class's tab. It resends the latest status to each new subscriber. */
export function createClassPublisher(code: string): { publish(status: ClassStatus | null): void; close(): void } {
  let latest: ClassStatus | null = null
  const channel = openTabChannel<ChannelMessage>(`class-${code}`, message => {
    if (message === 'ask' && latest !== null) channel?.post(latest)
  })
  return {
    publish(status) {
      if (JSON.stringify(status) !== JSON.stringify(latest)) channel?.post(status)
      latest = status
    },
    close: () => channel?.close(),
  }
}

/**
 * Subscribes to a class's status and returns a function that unsubscribes. `onStatus` receives null when the class's
 * tab closes, and is never called if there is no such tab.
 */
export function subscribeToClass(code: string, onStatus: (status: ClassStatus | null) => void): () => void {
  const channel = openTabChannel<ChannelMessage>(`class-${code}`, message => {
    if (message !== 'ask') onStatus(message)
  })
  channel?.post('ask')
  return () => channel?.close()
}
