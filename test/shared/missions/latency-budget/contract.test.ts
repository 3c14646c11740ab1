import { describeContract } from '../contract/index.ts'

describeContract('latency-budget')
