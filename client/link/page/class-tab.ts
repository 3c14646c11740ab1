/**
 * Publishes the state of a class from the tab that holds a student's seat to worksheet tabs, over a `BroadcastChannel`.
 */

export interface ClassNews {
  /** What needs the student's attention now, if anything. */
  calls: 'question' | 'round' | null
  /** The worksheets that the class is being shown. */
  sheets: readonly string[]
  /** Their deadline, as Unix time on the server's clock. Null if they have none. */
  untilMs: number | null
}

/** `ask` announces a new subscriber. Null means that the class's tab has closed. */
type ChannelMessage = ClassNews | null | 'ask'

/** Returns null if the browser lacks or forbids `BroadcastChannel`. */
function channelOf(
  code: string,
  hear: (message: ChannelMessage) => void,
): { post(message: ChannelMessage): void; close(): void } | null {
  try {
    const channel = new BroadcastChannel(`netsplit-class-${code}`)
    channel.addEventListener('message', ({ data }: MessageEvent<ChannelMessage>) => hear(data))
    return { post: channel.postMessage.bind(channel), close: () => channel.close() }
  } catch {
    return null
  }
}

/** Creates the publisher for the class's tab. It resends the latest status to each new subscriber. */
export function classTeller(code: string): { publish(news: ClassNews | null): void; close(): void } {
  let latest: ClassNews | null = null
  const channel = channelOf(code, message => {
    if (message === 'ask' && latest !== null) channel?.post(latest)
  })
  return {
    publish(news) {
      if (JSON.stringify(news) !== JSON.stringify(latest)) channel?.post(news)
      latest = news
    },
    close: () => channel?.close(),
  }
}

/**
 * Subscribes to a class's status and returns a function that unsubscribes. `onStatus` receives null when the class's
 * tab closes, and is never called if there is no such tab.
 */
export function hearClass(code: string, hear: (news: ClassNews | null) => void): () => void {
  const channel = channelOf(code, message => {
    if (message !== 'ask') hear(message)
  })
  channel?.post('ask')
  return () => channel?.close()
}
