import type { Store } from '#server/store/types.ts'

/** A call that has not reached the store yet. */
export interface HeldCall {
  /** Resolves once the call has been made. */
  reached: Promise<void>
  /** Passes the call on to the store or, with `error`, fails it. */
  release(error?: Error): void
}

/** Holds the next call of one method, so that a test can act while it is pending. Other calls overtake it. */
export function holdNext(store: Store, name: Exclude<keyof Store, 'guardedByKey'>): HeldCall {
  const original = store[name] as (...args: unknown[]) => Promise<unknown>
  let release: HeldCall['release']
  const released = new Promise<Error | undefined>(resolve => (release = resolve))
  const reached = new Promise<void>(resolve => {
    async function held(...args: unknown[]): Promise<unknown> {
      Object.assign(store, { [name]: original })
      resolve()
      const error = await released
      if (error !== undefined) throw error
      return original(...args)
    }
    Object.assign(store, { [name]: held })
  })
  return { reached, release: error => release(error) }
}
