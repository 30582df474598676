/**
 * Starts the longest test files first, so that none of them runs alone at the end. In a fresh clone, vitest knows no
 * durations, and would start these short files last.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONGEST = /\/test\/(corpus|determinism|docs|every-scenario|host\/(mcp|page)|packaging|sim\/compiled)\//;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification) => (LONGEST.test(moduleId) ? 0 : 1);
    // Files of one project stay together, because only then do they share a process.
    return (await super.sort(files)).toSorted(
      (a, b) => a.project.name.localeCompare(b.project.name) || rankOf(a) - rankOf(b),
    );
  }
}
