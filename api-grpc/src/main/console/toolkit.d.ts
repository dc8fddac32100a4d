import uPlot from 'uplot';

export { html, render } from 'lit-html';
export { uPlot as Plot };
