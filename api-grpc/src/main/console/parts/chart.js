// Line charts over time.
/** @import { TimeBucket } from 'carillon' */
import { Plot } from '../toolkit.js';
import { brief } from './format.js';

/** A node that has just started has less. */
const SECONDS_MIN = 180;
const HEIGHT = 190;
const TICK = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 6 });

/** All have enough contrast on both a light and a dark page; dashes tell them apart without colour. */
const STROKES = [{ stroke: '#2f81d6' }, { stroke: '#c47b0a', dash: [7, 4] }, { stroke: '#e0493e', dash: [2, 3] }];
const AXIS = { stroke: '#7a828e', grid: { stroke: '#7a828e33', width: 1 }, ticks: { show: false } };

/**
 * @param {InstanceType<typeof Plot>} plot
 * @param {HTMLElement} element
 * @param {AbortSignal} closed
 */
function mount(plot, element, closed) {
  element.className = 'chart';
  element.setAttribute('role', 'img');
  element.setAttribute('aria-label', 'no data yet');
  const sizes = new ResizeObserver(() =>
    requestAnimationFrame(() => plot.setSize({ width: element.clientWidth, height: HEIGHT })),
  );
  sizes.observe(element);
  closed.addEventListener('abort', () => {
    sizes.disconnect();
    plot.destroy();
  });
}

/** The chart cannot divide a range that is close to infinite. */
const plottable = (value = 0) => Math.max(-1e30, Math.min(1e30, value));
/** @type {(plot: unknown, value: number | null) => string | number} */
const legend = (_, value) => value ?? '–';

/** The mean of each time bucket, in a band from its minimum to its maximum. */
export class ValueChart {
  element = document.createElement('div');
  #plot;
  /** @type {unknown} */
  #shown;

  /** @param {AbortSignal} closed */
  constructor(closed) {
    this.#plot = new Plot(
      {
        width: 280,
        height: HEIGHT,
        cursor: { y: false },
        scales: { x: { range: (_, first, last) => (last - first < 2 ? [first - 1, last + 1] : [first, last]) } },
        axes: [
          { ...AXIS, space: 90 },
          { ...AXIS, size: 70, values: (_, ticks) => ticks.map((each) => TICK.format(each)) },
        ],
        series: [
          { label: 'time', value: '{YYYY}-{MM}-{DD} {HH}:{mm}:{ss}' },
          { label: 'maximum', value: legend, ...STROKES[2] },
          { label: 'minimum', value: legend, ...STROKES[1] },
          { label: 'mean', width: 2, value: legend, ...STROKES[0] },
        ],
        bands: [{ series: [1, 2], fill: '#2f81d633' }],
      },
      [[], [], [], []],
      this.element,
    );
    mount(this.#plot, this.element, closed);
  }

  /**
   * @param {string} label
   * @param {TimeBucket[]} buckets
   */
  set(label, buckets) {
    if (buckets === this.#shown) return; // keeps the zoom
    this.#shown = buckets;
    const highs = buckets.map((each) => plottable(each.max));
    const lows = buckets.map((each) => plottable(each.min));
    const means = buckets.map((each) => plottable(each.mean));
    this.#plot.setData([buckets.map((each) => Date.parse(each.time ?? '') / 1000), highs, lows, means]);
    this.element.ariaLabel = `${label}: last ${buckets.at(-1)?.last}, from ${Math.min(...lows)} to ${Math.max(...highs)}`;
  }
}

/** Rates and counts of the last 15 minutes. */
export class Chart {
  element = document.createElement('div');
  #labels;
  #plot;

  /**
   * @param {string[]} labels of its lines
   * @param {AbortSignal} closed
   */
  constructor(labels, closed) {
    this.#labels = labels;
    this.#plot = new Plot(
      {
        width: 280,
        height: HEIGHT,
        cursor: { drag: { x: false }, y: false },
        scales: {
          x: { range: (_, first, last) => [Math.min(first ?? 0, (last ?? 0) - SECONDS_MIN), last ?? 0] },
          y: { range: (_, __, max) => [0, Math.max(4, max * 1.1)] },
        },
        axes: [
          { ...AXIS, size: 28, space: 70, incrs: [60, 120, 300], values: '{HH}:{mm}' },
          { ...AXIS, values: (_, ticks) => ticks.map(brief) },
        ],
        series: [
          { label: 'time', value: '{HH}:{mm}:{ss}' },
          ...labels.map((label, i) => ({
            label,
            width: 2,
            points: { show: false },
            /** @type {(plot: unknown, value: number | null) => string} */
            value: (_, value) => (value === null ? '–' : brief(value)),
            ...STROKES[i],
          })),
        ],
      },
      [[], ...labels.map(() => [])],
      this.element,
    );
    mount(this.#plot, this.element, closed);
  }

  /**
   * @param {number[]} seconds
   * @param {number[][]} lines
   */
  set(seconds, lines) {
    this.#plot.setData([seconds, ...lines]);
    const words = lines.map(
      (line, i) => `${this.#labels[i]}: now ${brief(line.at(-1) ?? 0)}, at most ${brief(Math.max(0, ...line))}`,
    );
    this.element.setAttribute('aria-label', words.join('; '));
  }
}
