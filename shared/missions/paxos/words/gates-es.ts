import type { Gate, Proposal } from '../types.ts'

export const gates: { readonly [G in Gate]: string } = { north: 'norte', south: 'sur', west: 'oeste' }

export const proposal = ({ gate, number }: Proposal): string => `${gates[gate]} con el ${number}`
