/** How the tab that holds a student's seat tells the tabs of worksheets what the class does. No server takes part. */

export interface ClassNews {
  /** What needs the student now; null for nothing. */
  calls: 'question' | 'round' | null
  /** The sheets that the class is shown. */
  sheets: readonly string[]
  /** When the time for them is over, by the server's clock, in ms since 1970; null where they have none. */
  untilMs: number | null
}

/** `ask`: a tab has begun to listen. Null: the class's tab is gone. */
type Said = ClassNews | null | 'ask'

/** Null in a browser that has no such channels, or forbids them. */
function channelOf(code: string, hear: (said: Said) => void): { say(said: Said): void; close(): void } | null {
  try {
    const channel = new BroadcastChannel(`netsplit-class-${code}`)
    channel.addEventListener('message', ({ data }: MessageEvent<Said>) => hear(data))
    return { say: channel.postMessage.bind(channel), close: () => channel.close() }
  } catch {
    return null
  }
}

/** For the class's tab. The latest news is told again to each tab that begins to listen. */
export function classTeller(code: string): { tell(news: ClassNews | null): void; close(): void } {
  let latest: ClassNews | null = null
  const channel = channelOf(code, said => {
    if (said === 'ask' && latest !== null) channel?.say(latest)
  })
  return {
    tell(news) {
      if (JSON.stringify(news) !== JSON.stringify(latest)) channel?.say(news)
      latest = news
    },
    close: () => channel?.close(),
  }
}

/** For another tab. `hear` gets null when the class's tab goes, and nothing without one. Returns how to stop. */
export function hearClass(code: string, hear: (news: ClassNews | null) => void): () => void {
  const channel = channelOf(code, said => {
    if (said !== 'ask') hear(said)
  })
  channel?.say('ask')
  return () => channel?.close()
}
