/** Opens a channel to the other tabs of this browser. Returns null if it lacks or forbids `BroadcastChannel`. */
export function openTabChannel<Message>(
  name: string,
  onMessage: (message: Message) => void,
): { post(message: Message): void; close(): void } | null {
  try {
    const channel = new BroadcastChannel(`netsplit-${name}`)
    channel.addEventListener('message', ({ data }: MessageEvent<Message>) => onMessage(data))
    return { post: channel.postMessage.bind(channel), close: () => channel.close() }
  } catch {
    return null
  }
}
