import type { OperationStatus } from '#shared/consistency/history.ts'
import type { RunClock } from './clock.ts'
import { excerpt, RunFailure } from './failure.ts'
import type { Message, Network } from './network.ts'
import { DEFINITE_ERRORS, parseMessage } from './protocol.ts'
import type { Body } from './protocol.ts'

/** A client's request that has ended, with or without a reply. */
export interface ClientRequest {
  client: number
  /** The node that was asked. Another one may have replied. */
  node: string
  body: Body
  /** The id of the request's message. Message ids give the exact order of events within a millisecond. */
  id: number
  line: string
  fromMs: number
  toMs: number
  status: OperationStatus
  reply: { id: number; from: string; line: string; body: Body } | null
  /** Set if it timed out while deliveries were late for half of the time or more. */
  isLostToLag: boolean
}

/** How a workload's clients read replies. */
export interface ReplyRules {
  /** Returns the field that a reply of the right type lacks, such as `an integer value`, or null if it is complete. */
  findMissingField(reply: Body): string | null
  /** Returns whether an error is a result that is checked like any other. By default, none is. */
  isResult?(request: Body, error: Body): boolean
}

/** Sends one request at a time to one node. No network fault affects it. */
export class Client {
  readonly node: string
  /** The number of replies to requests that had already ended. */
  lateReplyCount = 0
  private readonly number: number
  private readonly network: Network
  private readonly clock: RunClock
  private readonly rules: ReplyRules
  private messageId = 0
  private pending: { body: Body; end(reply: ClientRequest['reply']): void } | null = null

  constructor(node: string, network: Network, clock: RunClock, rules: ReplyRules) {
    this.node = node
    this.network = network
    this.clock = clock
    this.rules = rules
    this.number = network.connectClient(message => this.receive(message))
    clock.signal.addEventListener('abort', () => this.abandon())
  }

  /** Sends a request and waits until it ends. Rejects if the run stops. */
  async request(body: Body, timeoutMs: number): Promise<ClientRequest> {
    const { node, number: client, network, clock } = this
    clock.signal.throwIfAborted()
    const { nowMs: fromMs, lagMs: earlierLagMs } = clock
    const messageId = ++this.messageId
    const { id, line } = network.sendBody(`c${client}`, node, { ...body, msg_id: messageId })
    const reply = await new Promise<ClientRequest['reply']>(end => {
      this.pending = { body, end }
      clock.after(timeoutMs, () => {
        if (this.messageId === messageId) this.abandon()
      })
    })
    clock.signal.throwIfAborted()
    const status = reply === null ? 'info' : this.statusOf(body, reply.body)
    const isLostToLag = reply === null && clock.lagMs - earlierLagMs >= timeoutMs / 2
    return { client, node, body, id, line, fromMs, toMs: clock.nowMs, status, reply, isLostToLag }
  }

  /** Ends the pending request without a reply, as a timeout or a broken connection does. */
  abandon(): void {
    this.pending?.end(null)
    this.pending = null
  }

  private statusOf(request: Body, reply: Body): OperationStatus {
    if (reply.type !== 'error' || this.rules.isResult?.(request, reply) === true) return 'ok'
    return DEFINITE_ERRORS.has(reply['code']) ? 'fail' : 'info'
  }

  private receive({ id, from, line }: Message): void {
    const malformed = (advice: string): RunFailure =>
      new RunFailure('malformed-reply', `${from} sent a client \`${excerpt(line)}\`. ${advice}`, from)
    const { body } = parseMessage(from, line)
    const inReplyTo = body['in_reply_to']
    if (typeof inReplyTo !== 'number' || inReplyTo < 1 || inReplyTo > this.messageId)
      throw malformed('Send clients only replies, with the msg_id of their request as in_reply_to.')
    if (this.pending === null || inReplyTo !== this.messageId) {
      this.lateReplyCount++
      return
    }
    const { type } = this.pending.body
    if (body.type !== `${type}_ok` && body.type !== 'error')
      throw malformed(`Answer ${type} with the type ${type}_ok or error.`)
    const missing = this.rules.findMissingField(body)
    if (missing !== null) throw malformed(`Give ${body.type} ${missing}.`)
    this.pending.end({ id, from, line, body })
    this.pending = null
  }
}
