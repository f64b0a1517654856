//! How the app is brought into the state that each still picture shows.

/// The functions that the steps of a picture can call. `example` types the console block above the picture in the manual.
pub(super) const FUNCTIONS: &str = "
    const [trace, lines] = arguments;
    const find = id => document.querySelector(`[data-testid=${id}]`);
    const until = async selector => { while (!document.querySelector(selector)) await tick(100); };
    const play = async frames => { for (let frame = 0; frame < frames; frame++) await tick(100); };
    const click = async id => { await until(`[data-testid=${id}]`); find(id).click(); await play(2); };
    const press = async (key, times = 1) => {
        for (let time = 0; time < times; time++) {
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
            await play(3);
        }
    };
    const settle = async () => { await press('+', 3); await play(20); await press('-', 3); };
    const elect = async () => { while (!document.querySelector('[data-role=leader]')) await settle(); await settle(); };
    const type = async line => {
        const entries = () => document.querySelectorAll('[data-testid=console-entry]').length;
        const before = entries();
        await press('/');
        document.execCommand('insertText', false, line);
        await play(1);
        find('console-input').dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
        while (entries() === before) await tick(100);
        if (document.querySelector('[data-testid=console-entry]:not([data-exit=\"0\"])')) throw new Error(`failed: ${line}`);
    };
    const example = async () => {
        await press('+', 3);
        for (const line of lines.split('\\n')) await type(line.replace(/ +#.*/, ''));
        await press('-', 3);
    };
    await until('body:not(:has(#start))');";

/// Each picture's name in `docs/pictures/`, its address, and the steps from there.
pub(super) const SCREENS: &[(&str, &str, &str)] = &[
    ("logs-view", "#scene=a-log-is-repaired&pause=3", "await until('[data-answered=true]')"),
    ("first-cluster", "#nodes=5&seed=7",
        "await elect(); await click('try-put'); await settle()"),
    ("page", "#nodes=5&seed=7",
        "await elect(); await press(' '); await click('try-put');
        while (!document.querySelector('.headline').textContent.includes('commits')) await press('ArrowRight')"),
    ("lecture", "#nodes=5&seed=3",
        "await elect(); await click('try-put'); await settle(); await click('present'); await press('l');
        await until('[data-role=candidate]'); await press('ArrowRight', 2)"),
    ("class", "&pause=2",
        "await until('[data-testid=join][data-phones=\"24\"]'); await press('PageDown');
        await until('[data-answered=\"17\"]')"),
    ("debugging-a-lab", "#trace",
        "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([trace], 'trace.jsonl'));
        find('app').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
        await until('[data-testid=trace-diagram]')"),
    ("experiments", "#experiment=failover", "await until('[data-done=true]')"),
    ("explore", "#explore&break=forget-vote", "await click('explore-start'); await until('[data-testid=storyboard]')"),
    ("hand-ins", "#teach",
        "await click('check-homework');
        const dataTransfer = new DataTransfer();
        // This task only asks for a write, so the picture gives away no built-in solution.
        const task = '#task=1.bA2MhFWOQQrCMBBF93OKD64riDtBQXDhAQS3icloQ2NTM5NKb29aQXD7_-PxmqYhDRp5hyPuIYvinYMy9cmz7LClphJ0nTdYjDYWXhM\
            ZY1zqJUWm0muIiGw953knWq1wYhckjIxHsnFWL1JIcY7Zy58gdd9XcNhj81OcQ68VvEwDw7A67zRiKForbma9INd2QqjBKXfsiY54lZTLE60Vi\
            KbMvt4V_QA';
        const rows = ['Name;Link', `Student 1;${task}&run=1.tVjIbOJiZGRkZuTj0C_OSM1J0zdhSSnNSwVoT5hEEWAMjAwMAA`, `Student 2;${task}`];
        dataTransfer.items.add(new File([rows.join('\\n')], 'responses.csv'));
        find('homework-dialog').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
        await until('[data-testid=marks]')"),
    ("publishing", "#nodes=5&seed=7&at=493.2850000&view=embed", ""),
    ("questions", "#nodes=5&seed=7", "await elect(); await click('try-put'); await settle(); await click('more-questions')"),
    ("languages", "#scene=the-leader-dies&pause=2&lang=ja", ""),
    ("sequence-view", "#nodes=5&seed=4&picture=sequence", "await elect(); await click('try-put'); await settle()"),
    ("homework", "#task=two-crashes", ""),
    ("learning", "#learn", ""),
    ("practice", "#practice=vote1-48213", ""),
    ("rules", "#change=vote-for-longest-log", ""),
    ("tables", "#logs=124+12+12+1+13", ""),
    ("timing", "#timing=timeouts+160+190+240;+delay+15", ""),
    ("operating", "#nodes=1&seed=7", "await elect(); await example()"),
    ("paper-raft", "#system=raft&nodes=5&seed=7", "await elect(); await example()"),
    ("redis", "#system=redis&seed=7", "await elect(); await example()"),
    ("zookeeper", "#system=zookeeper&seed=7", "await elect(); await example()"),
    ("consul", "#system=consul&seed=7", "await elect(); await example()"),
    ("timeouts", "#lesson=a-read-settles-nothing&pause=2", ""),
    ("kubernetes", "#lesson=what-kubernetes-keeps&pause=1", ""),
    ("live", "", "while (document.querySelectorAll('.column .value').length < 3) await tick(100)"),
    ("your-own-nodes", "", "await until('[data-role=follower]'); await type('echo hello')"),
];
