// Decides which class has the public link. The class's record says so too, which lets the link survive a crash, and
// lets the end of a lesson close it.

import { EventEmitter, once } from 'node:events'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { PUBLIC_LINK_HOURS } from '#shared/wire/public-link.ts'
import type { OpenLink, PublicLinkStatus, LinkFailure } from '#shared/wire/public-link.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { recordOf } from '../../class/record-store.ts'
import { logger } from '../../infra/logger.ts'
import { hashSecret, matchesHash, newSecret } from '../../infra/secrets.ts'
import { SerialQueue } from '../../infra/serial-queue.ts'
import type { ClassRegistry } from '../../ownership/class-registry.ts'
import type { Store } from '../../store/types.ts'
import { WebSocket } from 'ws'
import { BUILD_HEADER } from '#shared/wire/headers.ts'
import { PREFLIGHT_RESERVATION } from '#shared/wire/preflight.ts'

/** How often an open link looks whether its class still has it. */
const EXPIRY_INTERVAL_MS = 1_000
/** The least time between checks through the tunnel. Each costs two requests of the provider's quota. */
const CHECK_INTERVAL_MS = { working: 30_000, inDoubt: 3_000 }
/** How long after a refusal the link counts as flooded. Its limit on wrong guesses lasts as long. */
const FLOOD_MS = 60_000

export interface PublicLinkOptions {
  /** The origin at which browsers reach the tunnel. */
  url: string
  /** The loopback port of the public listener. 0 picks a free one. */
  port: number
  /** Whether personal links may use the hostname. */
  isPermanent: boolean
}

/** Returns the port of the public listener if the operator has chosen none. */
export const defaultPublicPort = (port: number): number => (port === 0 ? 0 : port + 1)

/**
 * Returns whether the students of a class depend on a hostname that may change. Between lessons, a laptop often runs
 * without its tunnel. The class's latest public link then decides, unless a personal link has proved to work.
 */
export function temporaryHostnameOf(record: ClassRecord, link: PublicLink | null): ClassWork['temporaryHostname'] {
  if (link !== null) return link.isPermanent ? undefined : 'current'
  const hasLinkWorked = record.students.some(({ isLinkUsed }) => isLinkUsed === true)
  return record.hadTemporaryHostname === true && !hasLinkWorked ? 'earlier' : undefined
}

interface Holder extends Omit<OpenLink, 'isFlooded'> {
  readonly code: string
  /** When the latest check ended, on the clock of `performance.now()`. Infinity while one runs. */
  checkedAtMs: number
  /** Whether that check failed, or a student's connection has ended since it began. */
  isInDoubt: boolean
}

/** The public link of the only server. It emits `close` when a class loses it, and when it stops. */
export class PublicLink extends EventEmitter<{ close: [] }> {
  readonly url: URL
  /** The port of the public listener. Whoever starts that sets the actual one. */
  port: number
  /** Only the terminal shows it. A request's address proves nothing, because a tunnel also arrives from loopback. */
  readonly secret = newSecret()
  /** Marks the pages of this process's public listener. It is no secret. */
  readonly listenerId = newSecret()
  readonly isPermanent: boolean
  readonly #classes: ClassRegistry
  readonly #store: Store
  readonly #changes = new SerialQueue()
  #holder: Holder | null = null
  /** Unix ms. */
  #floodedAtMs = -Infinity
  #timer: NodeJS.Timeout | undefined

  constructor({ url, port, isPermanent }: PublicLinkOptions, classes: ClassRegistry, store: Store) {
    super()
    this.url = new URL(url)
    this.port = port
    this.isPermanent = isPermanent
    this.#classes = classes
    this.#store = store
  }

  /** The code of the class that has the link, or null while it is closed. */
  get code(): string | null {
    const holder = this.#holder
    const record = holder && this.#classes.find(holder.code)?.record
    if (record && this.#closingTimeIn(record) === null) this.#setHolder(null)
    return this.#holder?.code ?? null
  }

  isSecret(given: string): boolean {
    return matchesHash(given, hashSecret(this.secret))
  }

  /** Gives the link back to the class that had it at this address before a restart. Rejects with `StoreError`. */
  async restore(): Promise<void> {
    for (const { classId: code } of await this.#store.openClasses()) {
      const closesAtMs = this.#closingTimeIn(await this.#readRecord(code))
      if (closesAtMs !== null) this.#setHolder({ code, closesAtMs })
    }
  }

  /** Takes the link from any other class, and gives it to this one. Resolves to null, or to why that failed. */
  open(code: string, network: string): Promise<ServerError | null> {
    return this.#changes.run(async () => {
      const previous = this.code
      const refusal = previous === null || previous === code ? null : await this.#take(previous, network)
      if (refusal !== null) return refusal
      const closesAtMs = this.#classes.wallClock.nowMs() + PUBLIC_LINK_HOURS * 3_600_000
      const publicLink = { url: this.url.origin, closesAtMs }
      const failure = await this.#write(code, network, ({ hadTemporaryHostname: _before, ...record }) => ({
        ...record,
        publicLink,
        ...(!this.isPermanent && { hadTemporaryHostname: true }),
      }))
      if (failure !== null) return failure
      if (this.#holder?.code === code) this.#holder.closesAtMs = closesAtMs
      else this.#setHolder({ code, closesAtMs })
      return null
    })
  }

  /** Closes the link if this class has it. Resolves to null, or to why that could not be stored. */
  close(code: string, network: string): Promise<ServerError | null> {
    return this.#changes.run(async () => (this.code === code ? this.#take(code, network) : null))
  }

  /**
   * Returns the link as the instructors of a class see it. If a check is due, it starts one, so the tunnel is checked
   * only while somebody watches.
   */
  statusFor(code: string): PublicLinkStatus['link'] {
    const holder = this.code === code ? this.#holder : null
    const intervalMs = CHECK_INTERVAL_MS[holder?.isInDoubt === true ? 'inDoubt' : 'working']
    if (holder !== null && performance.now() >= holder.checkedAtMs + intervalMs) void this.#check(holder)
    return {
      url: this.url.origin,
      isPermanent: this.isPermanent,
      open: holder && {
        closesAtMs: holder.closesAtMs,
        isVerified: holder.isVerified,
        failure: holder.failure,
        isFlooded: this.#isFlooded,
      },
      isTaken: holder === null && this.#holder !== null,
    }
  }

  /** Brings the next check forward. A student's connection that ends may be the first sign of a broken tunnel. */
  recordDisconnect(): void {
    if (this.#holder !== null) this.#holder.isInDoubt = true
  }

  /** Records that a limit which all visitors share has refused one of them. */
  recordFlood(): void {
    this.#floodedAtMs = this.#classes.wallClock.nowMs()
  }

  get #isFlooded(): boolean {
    return this.#classes.wallClock.nowMs() < this.#floodedAtMs + FLOOD_MS
  }

  /** Stops the link for a shutdown. The class's record is left as it is, so that a restart opens the link again. */
  stop(): void {
    clearInterval(this.#timer)
    this.emit('close')
  }

  async #check(holder: Holder): Promise<void> {
    holder.checkedAtMs = Infinity
    holder.isInDoubt = false
    const startedAtMs = this.#classes.wallClock.nowMs()
    const failure = await checkPublicLink(this.url, this.listenerId)
    // A flood can make the check fail, but its requests prove that the tunnel works.
    holder.failure = this.#floodedAtMs >= startedAtMs ? null : failure
    holder.isVerified ||= holder.failure === null
    holder.isInDoubt ||= holder.failure !== null
    holder.checkedAtMs = performance.now()
  }

  /** Returns when the link closes for a class, in Unix ms, or null if the class does not have it now. */
  #closingTimeIn(record: ClassRecord | null): number | null {
    const { url, closesAtMs = 0 } = record?.publicLink ?? {}
    const isValid = url === this.url.origin && record?.phase !== 'closed'
    return isValid && this.#classes.wallClock.nowMs() < closesAtMs ? closesAtMs : null
  }

  /** Resolves to null for a class that is closed or deleted. */
  async #readRecord(code: string): Promise<ClassRecord | null> {
    const session = this.#classes.find(code)
    if (session !== null) return session.record
    const row = await this.#store.readClass(code)
    return row?.open === true ? recordOf(row) : null
  }

  #setHolder(next: Pick<Holder, 'code' | 'closesAtMs'> | null): void {
    const previous = this.#holder
    this.#holder = next && { ...next, isVerified: false, failure: null, checkedAtMs: -Infinity, isInDoubt: false }
    clearInterval(this.#timer)
    if (previous !== null) {
      logger.info({ class: previous.code }, 'The public link was closed.')
      this.emit('close')
    }
    if (next === null) return
    logger.info({ class: next.code }, 'The public link was opened.')
    this.#timer = setInterval(() => void this.#closeIfOver(), EXPIRY_INTERVAL_MS).unref()
  }

  async #closeIfOver(): Promise<void> {
    const holder = this.#holder
    // The store logs its own failures.
    const record = holder && (await this.#readRecord(holder.code).catch(() => undefined))
    if (record !== undefined && this.#holder === holder && this.#closingTimeIn(record) === null) this.#setHolder(null)
  }

  async #take(code: string, network: string): Promise<ServerError | null> {
    const failure = await this.#write(code, network, ({ publicLink: _taken, ...record }) => record)
    // Strangers must be shut out even if the disk is full. Only a restart would then open the link again.
    this.#setHolder(null)
    return failure?.code === 'class-ended' ? null : failure
  }

  async #write(
    code: string,
    network: string,
    update: (record: ClassRecord) => ClassRecord,
  ): Promise<ServerError | null> {
    const refusal = await this.#classes.wake(code, network)
    const result = await this.#classes.find(code)?.recordStore.change(record => acceptChange(update(record)))
    if (result === undefined) return refusal ?? { code: 'class-ended' }
    return result.ok ? null : result.reason
  }
}

// Tests the public link from the outside, as a student's browser would use it: first a page, then a WebSocket.

/** Time limit for each of the two steps. */
const STEP_TIMEOUT_MS = 10_000
/** The start page is far shorter. Whatever else answers at the address may send without end. */
const PAGE_BYTES_MAX = 256 * 1024

/**
 * Requests the start page and a WebSocket at `url`. `listenerId` is the text by which the pages of this server's public
 * listener can be recognised. Resolves to the step that failed, or to null. Never rejects.
 */
export async function checkPublicLink(url: URL, listenerId: string): Promise<LinkFailure | null> {
  return (await checkPage(url, listenerId).catch(classifyNetworkError)) ?? checkWebSocket(url)
}

async function checkPage(url: URL, listenerId: string): Promise<LinkFailure | null> {
  const { status, headers, body } = await fetch(url, {
    redirect: 'manual',
    signal: AbortSignal.timeout(STEP_TIMEOUT_MS),
  })
  let page = ''
  for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    page += text
    if (page.length > PAGE_BYTES_MAX) break
  }
  if (status === 200 && page.includes(listenerId)) return null
  if (status === 429) return { code: 'rate-limited' }
  if (page.includes('"code":"unknown-host"')) return { code: 'rewritten-host' }
  if (headers.has(BUILD_HEADER) && status !== 308) return { code: 'wrong-port' }
  return status === 403 ? { code: 'forbidden' } : { code: 'page', status }
}

/** Node reports the cause of a failed `fetch` with the codes of `getaddrinfo`, OpenSSL or the socket. */
function classifyNetworkError(error: unknown): LinkFailure {
  const cause = error instanceof Error ? error.cause : undefined
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : ''
  if (/^(?:ENOTFOUND|EAI_)/.test(code)) return { code: 'dns' }
  return { code: /CERT|SSL|TLS|SIGNATURE/.test(code) ? 'certificate' : 'connection' }
}

/** Joins the room that `/preflight` imitates. Like a real join, it fails if the tunnel drops the query. */
async function checkWebSocket({ origin }: URL): Promise<LinkFailure | null> {
  const { processId, roomId, sessionId } = PREFLIGHT_RESERVATION
  const socket = new WebSocket(`${origin}/${processId}/${roomId}?sessionId=${sessionId}`, {
    origin,
    maxPayload: PAGE_BYTES_MAX,
  })
  // Terminating a socket that is still connecting raises an error.
  socket.on('error', () => {})
  // `once` rejects on an error, but would keep waiting for a message after a close.
  socket.once('close', () => socket.emit('error', new Error('closed')))
  try {
    const signal = AbortSignal.timeout(STEP_TIMEOUT_MS)
    await once(socket, 'message', { signal })
    // The room answers the acknowledgement, which shows that messages pass in both directions.
    socket.send(new Uint8Array(1))
    await once(socket, 'message', { signal })
    return null
  } catch {
    return { code: 'websocket' }
  } finally {
    socket.terminate()
  }
}
